/**
 * Translation of the variables and mounts that the images of Apache Kafka, Confluent, Bitnami and wurstmeister take, so that
 * changing the image's name is enough, or one line says what else to change. {@link
 * io.barnabas.net.node.container.rules.ContainerSettings} lists the steps.
 */
@NullMarked
package io.barnabas.net.node.container.rules;

import org.jspecify.annotations.NullMarked;
