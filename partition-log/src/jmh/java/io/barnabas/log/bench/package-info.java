/** Benchmarks of the log by itself; docs/performance.md has the commands. */
package io.barnabas.log.bench;
