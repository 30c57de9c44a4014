/**
 * Reads text files that people wrote or saved: detects the encoding, and finds the lines of a properties file. It does
 * not know what keys and values mean.
 */
package io.paddock.textfile;
