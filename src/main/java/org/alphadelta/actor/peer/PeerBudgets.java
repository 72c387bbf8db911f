package org.alphadelta.actor.peer;

/** The memory and CPU budgets that all connections of this node share. */
record PeerBudgets(PeerMemory memory, WorkBudget work) {}
