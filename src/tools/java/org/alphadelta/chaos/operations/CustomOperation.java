package org.alphadelta.chaos.operations;

/**
 * The name that {@link LifeOperation} had in 0.3.0. It lets the jars of that time run unchanged. As
 * it did then, each use of such an operation gets its own instance.
 */
public interface CustomOperation extends LifeOperation {}
