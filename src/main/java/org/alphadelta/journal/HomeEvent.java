package org.alphadelta.journal;

/** What an operator has done to a home. */
public non-sealed interface HomeEvent extends NodeEvent.Informational {}
