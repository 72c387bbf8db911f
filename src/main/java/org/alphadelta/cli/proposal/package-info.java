/**
 * The {@code adn proposal} commands, which draft, submit, verify and vote on network upgrades. Read
 * {@link org.alphadelta.cli.proposal.ProposalCommand} first.
 */
@NullMarked
package org.alphadelta.cli.proposal;

import org.jspecify.annotations.NullMarked;
