/**
 * Runs the recipes of Curator and kazoo through a trouble, and finds those that do not recover from it. It knows neither
 * which system serves them nor what the trouble is.
 */
@NullMarked
package io.paddock.cluster.compare.recipes;

import org.jspecify.annotations.NullMarked;
