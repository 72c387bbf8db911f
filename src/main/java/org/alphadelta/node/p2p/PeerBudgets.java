package org.alphadelta.node.p2p;

import org.alphadelta.node.p2p.budget.PeerMemory;
import org.alphadelta.node.p2p.budget.WorkBudget;

/** The memory and CPU budgets that all connections of this node share. */
public record PeerBudgets(PeerMemory memory, WorkBudget work) {}
