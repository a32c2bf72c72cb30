/** Benchmarks of the log by itself; docs/contribute/profile.md has the commands. */
package io.barnabas.log.bench;
