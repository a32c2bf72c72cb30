/** Generates the reference pages of the manual from the code. */
package io.barnabas.chaos.manual.reference;
