/**
 * Tests the container image as buildah builds it, on a Debian from debootstrap, and each
 * container gets namespaces for mounts, processes and the network.
 */
package io.paddock.cluster.image;
