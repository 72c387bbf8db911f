package org.alphadelta.journal;

/** Who has asked for what at the admin port. */
public non-sealed interface AdminEvent extends NodeEvent.Informational {}
