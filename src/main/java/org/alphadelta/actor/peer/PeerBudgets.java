package org.alphadelta.actor.peer;

import org.alphadelta.actor.peer.budget.PeerMemory;
import org.alphadelta.actor.peer.budget.WorkBudget;

/** The memory and CPU budgets that all connections of this node share. */
public record PeerBudgets(PeerMemory memory, WorkBudget work) {}
