# Copy this to .github/workflows/, and set the first two values of `env`. They are no secrets, so forks get them too.
name: Resilience
on:
  pull_request:
  merge_group: # a required check must also run in a merge queue
permissions:
  contents: read
  actions: read
  security-events: write
jobs:
  search:
    runs-on: ubuntu-latest # it has git, helm and kustomize
    env:
      ARCHIVE_URL: https://example.org/chokepoint-linux-x86_64.tar.gz # where your team keeps the archive
      ARCHIVE_SHA256: "" # what sha256sum prints for it
      DESIGN: . # or a folder or a scenario; no cloud credentials are needed
    steps:
      - name: Install Chokepoint
        shell: bash
        run: |
          if [[ -z $ARCHIVE_SHA256 ]]; then
            echo "::error::Set ARCHIVE_URL and ARCHIVE_SHA256 in this workflow."
            exit 2
          fi
          cd "$RUNNER_TEMP"
          curl --fail --silent --show-error --location --output chokepoint.tar.gz "$ARCHIVE_URL"
          echo "$ARCHIVE_SHA256  chokepoint.tar.gz" | sha256sum --check --strict
          mkdir chokepoint
          tar -xf chokepoint.tar.gz -C chokepoint --strip-components=1
          echo "$RUNNER_TEMP/chokepoint/bin" >> "$GITHUB_PATH"
      - uses: actions/checkout@v4
        with:
          # A pull request is a merge commit whose first parent is the target. A queue may add several commits.
          fetch-depth: ${{ github.event_name == 'merge_group' && '0' || '2' }}
          persist-credentials: false
      - name: Compare with the target branch
        shell: bash
        env:
          QUEUE_BASE: ${{ github.event.merge_group.base_sha }}
        run: |
          rm -f findings.sarif # the pull request could make it a link to another file
          annotations=$(mktemp)
          pause=$(od -An -N16 -tx1 /dev/urandom | tr -d ' ')
          echo "::stop-commands::$pause" # nothing in the log can become a workflow command
          trap 'echo "::$pause::"; cat "$annotations"' EXIT
          # For modules from a registry, add: terraform -chdir="$DESIGN" get
          # If DESIGN is a draft with your objectives, add: chokepoint import infra --out "$DESIGN"
          target=origin/${GITHUB_BASE_REF:-queue} # the name that the summary shows
          git update-ref "refs/remotes/$target" "${QUEUE_BASE:-HEAD^1}"
          chokepoint search "$DESIGN" --baseline "$target" \
            --markdown "$GITHUB_STEP_SUMMARY" --annotations "$annotations" --sarif findings.sarif
      - uses: github/codeql-action/upload-sarif@v4
        if: ${{ !cancelled() && github.event_name == 'pull_request' && hashFiles('findings.sarif') != '' }}
        continue-on-error: true # a private repository may lack code scanning
        with:
          sarif_file: findings.sarif
