/** The seeds of the randomized tests in all modules. */
package io.barnabas.seeds;
