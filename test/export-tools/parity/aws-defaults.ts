type Defaults = Readonly<Record<string, string | number | boolean | readonly string[]>>;

/**
 * The values that AWS takes when a request or a template omits them, under the names of Terraform. Take an entry from the reference of
 * CloudFormation or of the API, and never from the provider: its own defaults are in provider-defaults.json, and some differ.
 */
const DEFAULTS: Readonly<Record<string, Defaults>> = {
  aws_apigatewayv2_api: {
    api_key_selection_expression: '$request.header.x-api-key',
    route_selection_expression: '$request.method $request.path',
  },
  aws_apigatewayv2_integration: { connection_type: 'INTERNET' },
  aws_apigatewayv2_route: { api_key_required: false },
  aws_apigatewayv2_stage: { 'default_route_settings.data_trace_enabled': false },
  aws_appautoscaling_policy: { 'target_tracking_scaling_policy_configuration.disable_scale_in': false },
  aws_appautoscaling_target: {
    role_arn:
      'arn:aws:iam::123456789012:role/aws-service-role/ecs.application-autoscaling.amazonaws.com/AWSServiceRoleForApplicationAutoScaling_ECSService',
  },
  aws_backup_plan: {
    'rule.copy_action.lifecycle.opt_in_to_archive_for_supported_resources': false,
    'rule.enable_continuous_backup': false,
    'rule.lifecycle.opt_in_to_archive_for_supported_resources': false,
    'rule.schedule_expression_timezone': 'Etc/UTC',
  },
  aws_budgets_budget: { time_period_end: '2087-06-15_00:00' },
  aws_cloudfront_distribution: {
    'default_cache_behavior.cached_methods': ['GET', 'HEAD'],
    'default_cache_behavior.min_ttl': 0,
    'ordered_cache_behavior.cached_methods': ['GET', 'HEAD'],
    'ordered_cache_behavior.min_ttl': 0,
    'logging_config.include_cookies': false,
    'origin.connection_attempts': 3,
    'origin.connection_timeout': 10,
    'origin.custom_origin_config.http_port': 80,
    'origin.custom_origin_config.https_port': 443,
    'origin.custom_origin_config.origin_keepalive_timeout': 5,
    'origin.custom_origin_config.origin_read_timeout': 30,
    'origin.s3_origin_config.origin_access_identity': '',
    'origin_group.selection_criteria': 'default',
    'restrictions.geo_restriction.restriction_type': 'none',
    staging: false,
    'viewer_certificate.cloudfront_default_certificate': true,
    'viewer_certificate.minimum_protocol_version': 'TLSv1',
  },
  aws_cloudwatch_event_rule: { event_bus_name: 'default', 'targets.event_bus_name': 'default' },
  aws_cloudwatch_metric_alarm: { actions_enabled: true },
  aws_cognito_user_pool: {
    'admin_create_user_config.allow_admin_create_user_only': false,
    'username_configuration.case_sensitive': true,
    'verification_message_template.default_email_option': 'CONFIRM_WITH_CODE',
  },
  aws_cognito_user_pool_client: { allowed_oauth_flows_user_pool_client: false },
  aws_db_instance: { dedicated_log_volume: false, delete_automated_backups: true, iam_database_authentication_enabled: false },
  aws_dlm_lifecycle_policy: {
    'policy_details.copy_tags': false,
    'policy_details.create_interval': 1,
    'policy_details.extend_deletion': false,
    'policy_details.policy_type': 'EBS_SNAPSHOT_MANAGEMENT',
    'policy_details.retain_interval': 7,
  },
  aws_docdb_cluster: { engine: 'docdb' },
  aws_docdb_cluster_instance: { engine: 'docdb', promotion_tier: 1 },
  aws_dynamodb_table: { billing_mode: 'PROVISIONED', 'replica.consistency_mode': 'EVENTUAL', 'server_side_encryption.sse_type': 'KMS' },
  aws_ebs_volume: { multi_attach_enabled: false },
  aws_ecs_service: {
    'alarms.enable': false,
    'alarms.rollback': false,
    'deployment_controller.type': 'ECS',
    desired_count: 1,
    scheduling_strategy: 'REPLICA',
  },
  aws_ecs_task_definition: { 'container_definitions.mount_points.read_only': false, 'volume.efs_volume_configuration.root_directory': '/' },
  aws_efs_file_system: { bypass_policy_lockout_safety_check: false },
  aws_emrserverless_application: { architecture: 'X86_64' },
  aws_flow_log: { max_aggregation_interval: 600 },
  aws_iam_instance_profile: { path: '/' },
  aws_iam_role: { max_session_duration: 3600, path: '/' },
  aws_kms_key: {
    bypass_policy_lockout_safety_check: false,
    customer_master_key_spec: 'SYMMETRIC_DEFAULT',
    deletion_window_in_days: 30,
    is_enabled: true,
    key_usage: 'ENCRYPT_DECRYPT',
  },
  aws_lambda_event_source_mapping: { enabled: true },
  aws_lambda_function: { 'vpc_config.ipv6_allowed_for_dual_stack': false },
  aws_lambda_function_event_invoke_config: { qualifier: '$LATEST' },
  aws_lb: {
    // Each applies to one layer, and the provider does not send it for the other.
    desync_mitigation_mode: 'defensive',
    drop_invalid_header_fields: false,
    enable_cross_zone_load_balancing: false,
    idle_timeout: 60,

    client_keep_alive: 3600,
    dns_record_client_routing_policy: 'any_availability_zone',
    enable_http2: true,
    enable_tls_version_and_cipher_suite_headers: false,
    enable_waf_fail_open: false,
    enable_xff_client_port: false,
    enable_zonal_shift: false,
    preserve_host_header: false,
    xff_header_processing_mode: 'append',
  },
  aws_lb_listener: {
    'default_action.redirect.host': '#{host}',
    'default_action.redirect.path': '/#{path}',
    'default_action.redirect.query': '#{query}',
  },
  aws_lb_target_group: {
    'health_check.enabled': true,
    'health_check.port': 'traffic-port',
    lambda_multi_value_headers_enabled: false,
    proxy_protocol_v2: false,
    slow_start: 0,
    'stickiness.cookie_duration': 86400,
    'stickiness.enabled': false,
  },
  aws_mq_broker: { 'user.console_access': false, 'user.replication_user': false },
  aws_msk_cluster: { 'broker_node_group_info.az_distribution': 'DEFAULT' },
  aws_nat_gateway: { connectivity_type: 'public' },
  aws_neptune_cluster: { engine: 'neptune' },
  aws_neptune_cluster_instance: { engine: 'neptune', port: 8182, promotion_tier: 1 },
  aws_opensearch_domain: { 'auto_tune_options.use_off_peak_window': false, 'domain_endpoint_options.custom_endpoint_enabled': false },
  aws_rds_cluster: {
    delete_automated_backups: true,
    enable_global_write_forwarding: false,
    enable_http_endpoint: false,
    enable_local_write_forwarding: false,
    engine_mode: 'provisioned',
  },
  aws_rds_cluster_instance: { copy_tags_to_snapshot: false },
  aws_route53_health_check: { disabled: false, enable_sni: true, invert_healthcheck: false },
  aws_route53_record: { 'alias.evaluate_target_health': false },
  aws_s3_bucket: {
    'lifecycle_configuration.rule.expiration.expired_object_delete_marker': false,
    'lifecycle_configuration.transition_default_minimum_object_size': 'all_storage_classes_128K',
    'replication_configuration.rule.filter.prefix': '',
  },
  aws_scheduler_schedule: { state: 'ENABLED' },
  aws_sns_topic: { content_based_deduplication: false, fifo_topic: false },
  aws_sns_topic_subscription: { raw_message_delivery: false },
  aws_sqs_queue: {
    content_based_deduplication: false,
    delay_seconds: 0,
    fifo_queue: false,
    max_message_size: 1048576,
    receive_wait_time_seconds: 0,
    visibility_timeout_seconds: 30,
  },
  aws_subnet: {
    assign_ipv6_address_on_creation: false,
    enable_dns64: false,
    enable_resource_name_dns_a_record_on_launch: false,
    enable_resource_name_dns_aaaa_record_on_launch: false,
    ipv6_native: false,
  },
};

const OF_EVERY_TYPE: Defaults = { deletion_policy: 'Delete', update_replace_policy: 'Delete' };

/** Returns no value for an unknown default, which then differs from each written one. */
export function awsDefault(type: string, path: string): string[] {
  return [DEFAULTS[type]?.[path] ?? OF_EVERY_TYPE[path] ?? []].flat().map(String);
}
