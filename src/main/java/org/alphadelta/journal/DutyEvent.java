package org.alphadelta.journal;

/** Heights at which a validator did not vote. */
public non-sealed interface DutyEvent extends NodeEvent.Informational {}
