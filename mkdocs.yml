# The documentation site. `.ci/site` builds it in target/site; see CONTRIBUTING.md.
site_name: adn
site_dir: target/site
strict: true
use_directory_urls: false  # so that the pages also work as files, without a server
hooks: [deploy/packaging/site/hooks.py]

theme:
  name: material
  custom_dir: deploy/packaging/site/theme
  font: false  # fonts would come from another host
extra_css: [assets/adn.css]

markdown_extensions:
  - sane_lists
  - pymdownx.superfences
  - pymdownx.highlight: {use_pygments: false}
  - toc: {permalink: true}

# Every page of docs/ must be here, except those for contributors (see hooks.py). project/ stands for the top of the repository.
nav:
  - Overview: README.md
  - Start:
      - tutorials/tutorial.md
      - tasks/local-network.md
  - Concepts:
      - concepts.md
      - background/consensus.md
      - background/joining.md
      - background/trust.md
      - reference/governance.md
      - reference/glossary.md
  - Run:
      - tasks/install.md
      - tasks/run-a-validator.md
      - tasks/remote-signer.md
      - tasks/sentries.md
      - tutorials/cluster.md
      - tasks/run-a-clustered-validator.md
      - tasks/kubernetes.md
      - tasks/several-disks.md
      - tasks/run-behind-a-proxy.md
      - tasks/command-line.md
      - runbooks/restore.md
      - runbooks/new-binary.md
  - Govern:
      - tasks/change-validators.md
      - tasks/change-parameters.md
      - tasks/upgrade-a-network.md
      - tasks/rehearse-an-upgrade.md
      - tasks/ipfs.md
      - tasks/handover.md
  - Watch:
      - monitoring/monitoring.md
      - monitoring/console.md
      - monitoring/reading-the-log.md
      - monitoring/reading-the-journal.md
      - monitoring/investigate-an-incident.md
  - Repair:
      - runbooks/README.md
      - runbooks/stalled-chain.md
      - runbooks/not-signing.md
      - runbooks/node-behind.md
      - runbooks/peers.md
      - runbooks/resources.md
      - runbooks/cluster.md
      - runbooks/open-proposal.md
      - runbooks/blocked-upgrade.md
      - runbooks/lost-disk.md
      - monitoring/damage.md
      - runbooks/keys.md
      - runbooks/nodes-disagree.md
      - runbooks/lost-quorum.md
  - Pay and build:
      - tasks/send-credits.md
      - tasks/write-a-wallet.md
      - project/examples/wallet/README.md
      - reference/rest.md
  - Test:
      - tasks/chaos-testing.md
      - tasks/write-a-behaviour.md
      - tasks/extend-chaos.md
      - tasks/chaos-campaigns.md
      - reference/chaos-scenarios.md
      - reference/chaos-limits.md
  - Limits and figures:
      - background/security-model.md
      - background/performance.md
      - reference/limits.md
      - reference/memory.md
      - reference/connection-slots.md
      - reference/formats.md
      - reference/home.md
      - reference/exit-codes.md
  - Reference:
      - reference/commands.md
      - reference/configuration.md
      - reference/conditions.md
      - reference/log-codes.md
      - reference/metrics.md
      - reference/public-api.md
      - reference/admin-api.md
      - reference/events.md
      - reference/chaos-catalogue.md
  - Internals:
      - reference/consensus-rules.md
      - reference/journal-format.md
      - reference/damaged-files.md
      - project/spec/README.md
  - The project:
      - project/README.md
      - project/CHANGELOG.md
      - project/SECURITY.md
      - project/ARCHITECTURE.md
      - project/CONTRIBUTING.md
