/**
 * The report of a comparison, as a table for the terminal, an HTML page and JSON. It knows nothing about servers, and
 * treats every string as plain text. {@link io.paddock.cluster.compare.report.ReportWriter} is the entry point.
 */
package io.paddock.cluster.compare.report;
