/** Benchmarks of the log by itself; docs/contribute/build-and-test.md#measure-and-profile has the commands. */
package io.barnabas.log.bench;
