/** Keeps the charts of the manual and the figures in the README equal to the table of benchmarks. */
package io.barnabas.chaos.manual.figures;
