# Copy this to .github/workflows/. The runner needs chokepoint and git, and helm or kustomize if your files use them.
name: Resilience
on: pull_request
permissions:
  contents: read
  actions: read
  security-events: write
jobs:
  search:
    runs-on: [self-hosted, linux]
    env:
      DESIGN: . # or a folder or a scenario; no cloud credentials are needed
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 2 # the merge commit, and the target branch as its first parent
          persist-credentials: false
      - name: Compare with the target branch
        shell: bash
        run: |
          rm -f findings.sarif # the pull request could make it a link to another file
          pause=$(od -An -N16 -tx1 /dev/urandom | tr -d ' ')
          echo "::stop-commands::$pause" # nothing in the log can become a workflow command
          trap 'echo "::$pause::"' EXIT
          # For modules from a registry, add: terraform -chdir="$DESIGN" get
          # If DESIGN is a draft with your objectives, add: chokepoint import infra --out "$DESIGN"
          git update-ref "refs/remotes/origin/$GITHUB_BASE_REF" HEAD^1 # the name that the comment shows
          chokepoint search "$DESIGN" --baseline "origin/$GITHUB_BASE_REF" \
            --markdown "$GITHUB_STEP_SUMMARY" --sarif findings.sarif
      - uses: github/codeql-action/upload-sarif@v4
        if: ${{ !cancelled() && hashFiles('findings.sarif') != '' }}
        continue-on-error: true # a private repository may lack code scanning
        with:
          sarif_file: findings.sarif
