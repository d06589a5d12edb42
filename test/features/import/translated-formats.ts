// Further systems for every-format.ts. Each text in double quotes and each number is a field.
export const otherClouds = {
  'main.tf': `resource "google_cloud_run_v2_service" "main" {
  name     = "shop"
  location = "us-central1"
  template = { max_instance_count = 9, cpu = 2, env = [{ name = "DB_URL", value = "postgres://db.example.com" }] }
}
resource "google_cloudfunctions2_function" "mail" { service_config = { runtime = "go", timeout_seconds = 30, max_instance_count = 4, min_instance_count = 1 } }
resource "azurerm_eventhub" "events" { partition_count = 4 }
resource "azurerm_lb" "front" { probe = { interval = 5, unhealthy_threshold = 2 } }
resource "helm_release" "wiki" {
  name  = "wiki"
  chart = "wiki"
  set   = [{ name = "env.PAY_URL", value = "https://pay.example.com" }, { name = "replicas", value = 2 }]
}`,
};

export const flux = {
  'release.yaml': `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: "shop", namespace: "sales" }
spec:
  chart: { spec: { chart: "store" } }
  valuesFrom: [{ kind: Secret, name: "private" }]
  values: { "web": { replicas: 2, image: { repository: "acme/web" }, "searchUrl": "http://find.example.com" }, redis: { replicas: 2 } }`,
};

export const serverless = {
  'serverless.yml': `service: "shop"
provider: { name: aws, stage: "live", environment: { "PAY_URL": "\${env:PAY}" } }
functions:
  "order": { runtime: "go", timeout: 5, events: [{ sqs: "arn:aws:sqs:eu-west-1:1:jobs" }, { s3: "photos" }, { "iot": {} }] }
resources: "\${file(data.yml)}"`,
  'data.yml': 'Resources: { "Orders": { Type: AWS::DynamoDB::Table } }',
};

export const terragrunt = {
  'app/terragrunt.hcl': `include "root" { path = find_in_parent_folders("root.hcl") }
terraform { source = "tfr:///terraform-aws-modules/lambda/aws" }
inputs = { runtime = "go", timeout = 5, memory_size = get_env("MEMORY") }`,
  'root.hcl': 'inputs = { environment_variables = { "PAY_URL" = "https://pay.example.com" } }',
};
