/**
 * Reads text files that people wrote or saved: honours a byte-order mark, and finds the lines of a properties file. It
 * does not know what keys and values mean.
 */
package io.paddock.textfile;
