/**
 * Runs the commands of the manual's task pages as they stand, on machines that are network and mount namespaces of this
 * host. {@code docs/contribute/write-docs.md} shows how to write such a test.
 */
package io.barnabas.chaos.manual.site;
