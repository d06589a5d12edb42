import { describe, expect, test } from 'vitest';
import { imported } from './imported.js';

describe('Terraform for Azure and Google Cloud', () => {
  test('Azure resources get their provider, region, machine types and calls', async () => {
    const { text, calls, notes } = await imported({
      'main.tf': `resource "azurerm_resource_group" "all" { location = "West Europe" }
resource "azurerm_container_app_environment" "apps" { location = azurerm_resource_group.all.location }
resource "azurerm_container_app" "api" {
  container_app_environment_id = azurerm_container_app_environment.apps.id
  template {
    min_replicas = 2
    max_replicas = 9
    container {
      cpu = 0.5
      env {
        name  = "DATABASE"
        value = "postgres://admin:hunter2@\${azurerm_postgresql_flexible_server.orders.fqdn}/shop"
      }
    }
  }
}
resource "azurerm_postgresql_flexible_server" "orders" {
  location = azurerm_resource_group.all.location
  sku_name = "GP_Standard_D4ds_v5"
  high_availability { mode = "ZoneRedundant" }
}
resource "azurerm_postgresql_flexible_server" "standby" {
  location         = "northeurope"
  source_server_id = azurerm_postgresql_flexible_server.orders.id
}
resource "azurerm_kubernetes_cluster" "apps" {}`,
    });
    expect(text).toContain('region westeurope "westeurope" { provider: azure }');
    expect(text).toMatch(/app_server api \{[^}]*in: westeurope[^}]*scaling: \{ min: 2, max: 9 \}\s+cpu_share: 0.5/);
    expect(text).toMatch(/sql_database orders \{[^}]*instance: "GP_Standard_D4ds_v5"\s+replication_factor: 2/);
    expect(text).toMatch(/sql_database standby \{[^}]*in: northeurope[^}]*follows: orders/);
    expect(calls).toEqual([expect.stringMatching(/^api -> orders/)]);
    expect(notes).toContain('resources of the types azurerm_kubernetes_cluster;');
  });

  test('Google Cloud takes the region of its provider block, beside resources of AWS', async () => {
    const { text, calls } = await imported({
      'main.tf': `provider "google" { region = "europe-west4" }
provider "aws" { region = "eu-west-1" }
resource "aws_s3_bucket" "files" {}
resource "google_sql_database_instance" "ledger" {
  database_version = "MYSQL_8_0"
  settings { tier = "db-custom-2-7680" }
}
resource "google_secret_manager_secret" "url" {}
resource "google_secret_manager_secret_version" "url" {
  secret      = google_secret_manager_secret.url.id
  secret_data = "mysql://\${google_sql_database_instance.ledger.private_ip_address}"
}
resource "google_cloud_run_v2_service" "web" {
  location = "us-central1"
  template {
    containers {
      env {
        name = "URL"
        value_source {
          secret_key_ref { secret = google_secret_manager_secret.url.id }
        }
      }
    }
  }
}
resource "google_compute_instance" "batch" {
  count        = 3
  zone         = "us-central1-b"
  machine_type = "n2-standard-4"
}`,
    });
    expect(text).toMatch(/^region eu_west_1 "eu-west-1"$/m);
    expect(text).toContain('region europe_west4 "europe-west4" { provider: google }');
    expect(text).toMatch(/sql_database ledger \{[^}]*in: europe_west4\s+instance: "db-custom-2-7680"\s+engine: mysql/);
    expect(text).toContain('app_server batch { in: us_central1  instance: "n2-standard-4"  replicas: 3  zone: 1 }');
    expect(calls).toEqual([expect.stringMatching(/^web -> ledger/)]);
  });

  test('a resource without a known region still has its provider', async () => {
    const { text, notes } = await imported({
      'main.tf': 'variable "where" {}\nresource "azurerm_linux_web_app" "site" { location = var.where }',
    });
    expect(text).toContain('region azure "azure" { provider: azure }');
    expect(notes).toContain('In which region is site?');
  });

  test('requests pass Front Door, API Management and both balancers of Azure', async () => {
    const { text, calls } = await imported({
      'main.tf': `resource "azurerm_cdn_frontdoor_profile" "edge" {}
resource "azurerm_cdn_frontdoor_origin_group" "g" { cdn_frontdoor_profile_id = azurerm_cdn_frontdoor_profile.edge.id }
resource "azurerm_cdn_frontdoor_origin" "o" {
  cdn_frontdoor_origin_group_id = azurerm_cdn_frontdoor_origin_group.g.id
  host_name                     = azurerm_api_management.apis.gateway_url
}
resource "azurerm_api_management" "apis" { location = "westeurope" }
resource "azurerm_api_management_api" "a" {
  api_management_name = azurerm_api_management.apis.name
  service_url         = "https://\${azurerm_linux_web_app.shop.default_hostname}"
}
resource "azurerm_service_plan" "p" { worker_count = 3 }
resource "azurerm_monitor_autoscale_setting" "s" {
  target_resource_id = azurerm_service_plan.p.id
  profile {
    capacity {
      minimum = 2
      maximum = 8
    }
  }
}
resource "azurerm_linux_web_app" "shop" {
  service_plan_id = azurerm_service_plan.p.id
  app_settings    = { PRICING_HOST = azurerm_lb.inner.private_ip_address, ALLOWED_ORIGINS = azurerm_api_management.apis.gateway_url }
}
resource "azurerm_lb" "inner" {
  frontend_ip_configuration { name = "private" }
}
resource "azurerm_lb_probe" "p" {
  loadbalancer_id     = azurerm_lb.inner.id
  interval_in_seconds = 5
}
resource "azurerm_lb_backend_address_pool" "b" { loadbalancer_id = azurerm_lb.inner.id }
resource "azurerm_linux_virtual_machine_scale_set" "pricing" {
  sku       = "Standard_D2s_v5"
  instances = 4
  network_interface {
    ip_configuration { load_balancer_backend_address_pool_ids = [azurerm_lb_backend_address_pool.b.id] }
  }
}`,
    });
    expect(calls.toSorted()).toEqual(['apis -> shop', 'edge -> apis', 'inner -> pricing', 'shop -> inner']);
    expect(text).toMatch(/app_server shop \{[^}]*replicas: 3\s+scaling: \{ min: 2, max: 8 \}/);
    expect(text).toMatch(/load_balancer inner \{[^}]*public: off\s+layer: l4\s+health_check: \{ interval: 5s, failures: 1 \}/);
    expect(text).toMatch(/app_server pricing \{[^}]*instance: "Standard_D2s_v5"\s+replicas: 4/);
  });

  test('Key Vault, roles and scale rules show calls, and a namespace only the queue that is named', async () => {
    const { text, calls, notes } = await imported({
      'main.tf': `resource "azurerm_servicebus_namespace" "bus" { location = "westeurope" }
resource "azurerm_servicebus_queue" "orders" {
  namespace_id       = azurerm_servicebus_namespace.bus.id
  max_delivery_count = 4
}
resource "azurerm_servicebus_queue" "mails" { namespace_id = azurerm_servicebus_namespace.bus.id }
resource "azurerm_cosmosdb_account" "carts" { kind = "MongoDB" }
resource "azurerm_key_vault_secret" "s" {
  name  = "carts-login"
  value = "hunter2 \${azurerm_cosmosdb_account.carts.endpoint}"
}
resource "azurerm_storage_account" "host" {}
resource "azurerm_linux_function_app" "checkout" {
  storage_account_name = azurerm_storage_account.host.name
  app_settings         = { BUS = azurerm_servicebus_namespace.bus.endpoint, CARTS_SECRET = "carts-login" }
}
resource "azurerm_role_assignment" "r" {
  scope                = azurerm_servicebus_queue.orders.id
  role_definition_name = "Azure Service Bus Data Sender"
  principal_id         = azurerm_linux_function_app.checkout.identity[0].principal_id
}
resource "azurerm_container_app" "shipping" {
  template {
    custom_scale_rule { metadata = { queueName = azurerm_servicebus_queue.orders.name } }
  }
}`,
    });
    expect(calls.toSorted()).toEqual(['checkout -> carts', 'checkout -> orders', 'orders -> shipping']);
    expect(text).toMatch(/message_queue orders \{[^}]*max_receives: 4/);
    expect(text).not.toContain('object_storage');
    expect(notes).toContain('without a target: host');
  });

  test('a URL map, Pub/Sub and Cloud Scheduler lead to the programs of Google Cloud', async () => {
    const { text, calls } = await imported({
      'main.tf': `provider "google" { region = "europe-west4" }
resource "google_compute_url_map" "front" { default_service = google_compute_backend_service.b.id }
resource "google_compute_url_map" "redirect" {
  default_url_redirect { https_redirect = true }
}
resource "google_compute_target_https_proxy" "p" { url_map = google_compute_url_map.front.id }
resource "google_compute_backend_service" "b" {
  backend { group = google_compute_region_instance_group_manager.shop.instance_group }
}
resource "google_compute_instance_template" "t" {
  machine_type            = "n2-standard-2"
  metadata_startup_script = "run --password hunter2 --topic \${google_pubsub_topic.orders.id}"
}
resource "google_compute_region_instance_group_manager" "shop" {
  version { instance_template = google_compute_instance_template.t.id }
}
resource "google_compute_region_autoscaler" "a" {
  target = google_compute_region_instance_group_manager.shop.id
  autoscaling_policy {
    min_replicas = 2
    max_replicas = 6
    cpu_utilization { target = 0.7 }
  }
}
resource "google_pubsub_topic" "orders" {}
resource "google_pubsub_topic" "failed" {}
resource "google_pubsub_subscription" "s" {
  topic = google_pubsub_topic.orders.id
  dead_letter_policy { dead_letter_topic = google_pubsub_topic.failed.id }
}
resource "google_cloud_run_v2_service" "billing" {
  template {
    containers {
      env {
        name  = "SUBSCRIPTION"
        value = google_pubsub_subscription.s.name
      }
    }
  }
}
resource "google_cloudfunctions2_function" "mail" {
  event_trigger { pubsub_topic = google_pubsub_topic.orders.id }
  service_config { available_memory = "512M" }
}
resource "google_cloud_scheduler_job" "nightly" {
  schedule = "0 3 * * *"
  pubsub_target { topic_name = google_pubsub_topic.orders.id }
}`,
    });
    expect(calls.toSorted()).toEqual(['front -> shop', 'nightly -> orders', 'orders -> billing', 'orders -> mail', 'shop -> orders']);
    expect(text).toMatch(/app_server shop \{[^}]*"n2-standard-2"\s+replicas: 2\s+scaling: \{ min: 2, max: 6, target: 70% \}/);
    expect(text).toMatch(/load_balancer front \{[^}]*tls: terminate/);
    expect(text).toMatch(/function mail \{[^}]*memory: 512MiB\s+timeout: 1m/);
    expect(text).toContain('dead_letter: failed');
    expect(text).not.toContain('redirect');
  });

  test('registry modules are read from their inputs', async () => {
    const { text, calls } = await imported({
      'main.tf': `module "front" {
  source   = "GoogleCloudPlatform/lb-http/google//modules/serverless_negs"
  backends = { default = { groups = [{ group = google_compute_region_network_endpoint_group.n.id }] } }
}
resource "google_compute_region_network_endpoint_group" "n" {
  cloud_run { service = module.shop.service_name }
}
module "shop" {
  source     = "git::https://github.com/GoogleCloudPlatform/terraform-google-cloud-run.git//modules/v2?ref=v1"
  location   = "us-central1"
  containers = [{ env_vars = { DB_HOST = module.ledger.private_ip_address, CACHE = module.sessions.resource.hostname } }]
}
module "ledger" {
  source            = "terraform-google-modules/sql-db/google//modules/safer_mysql"
  availability_type = "REGIONAL"
  read_replicas     = [{ name = "a" }]
}
module "sessions" {
  source   = "Azure/avm-res-cache-redis/azurerm"
  location = "eastus"
  sku_name = "Basic"
}`,
    });
    expect(calls.map((call) => call.replace(/:.*/, ''))).toEqual(
      expect.arrayContaining(['front -> shop', 'shop -> ledger', 'shop -> sessions']),
    );
    expect(text).toMatch(/sql_database ledger \{[^}]*engine: mysql\s+replication_factor: 3/);
    expect(text).toContain('// DB_HOST');
  });

  test('a state has addresses in place of references', async () => {
    const resource = (type: string, name: string, attributes: object) => ({ type, name, instances: [{ attributes }] });
    const { calls } = await imported({
      'a.tfstate': {
        version: 4,
        terraform_version: '1.9.0',
        resources: [
          resource('azurerm_linux_web_app', 'shop', { app_settings: { SEARCH: 'https://find.azurewebsites.net/?key=hunter2' } }),
          resource('azurerm_linux_web_app', 'find', { default_hostname: 'find.azurewebsites.net' }),
        ],
      },
    });
    expect(calls).toEqual(['shop -> find']);
  });
});
