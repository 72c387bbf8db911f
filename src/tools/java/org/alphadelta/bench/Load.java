package org.alphadelta.bench;

/** A load that keeps {@code window} transfers in flight, and submits them over {@code via}. */
record Load(int window, Via via) {}
