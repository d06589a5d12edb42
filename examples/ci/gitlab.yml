# Copy this file into your repository, and add it to .gitlab-ci.yml:
#
#   include:
#     - local: ci/gitlab.yml
#
# The comment needs the masked CI/CD variable SPANDREL_GITLAB_TOKEN: an access token with the scope `api` and the role Reporter.
design-review:
  image: node:22
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  interruptible: true
  variables:
    # The path or the address of the package that `npm run package` writes.
    SPANDREL_PACKAGE: ./spandrel.tgz
    SPANDREL_FILES: .
    SPANDREL_FAIL_ON: breaking
  before_script:
    - npm install --global --no-audit --no-fund "$SPANDREL_PACKAGE"
    # The runner clones the repository as another user than that of the image.
    - git config --global --add safe.directory "$CI_PROJECT_DIR"
  script:
    - spandrel ci --fail-on "$SPANDREL_FAIL_ON" -- "$SPANDREL_FILES"
