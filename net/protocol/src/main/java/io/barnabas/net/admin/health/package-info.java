/** The survey from which a node makes the health verdict. A command makes it for nodes of the first release. */
@NullMarked
package io.barnabas.net.admin.health;

import org.jspecify.annotations.NullMarked;
