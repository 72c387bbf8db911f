package org.alphadelta.chaos.nodes;

/**
 * The name that {@link LifeOperation} had in 0.3.0. It lets the jars of that time run unchanged.
 */
public interface CustomOperation extends LifeOperation {}
