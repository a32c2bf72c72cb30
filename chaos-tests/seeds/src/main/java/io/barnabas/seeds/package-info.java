/** Seeds and other helpers that make the tests of all modules repeatable. */
package io.barnabas.seeds;
