output "vpc_id" {
  description = "VPC in us-east-1."
  value       = aws_vpc.main.id
}

output "outbound_addresses" {
  description = "Public addresses of outgoing connections from us-east-1, for allow lists."
  value       = [for address in aws_eip.nat : address.public_ip]
}

output "entry_address" {
  description = "DNS name of entry."
  value       = aws_lb.entry.dns_name
}

output "api_task_role" {
  description = "IAM role of api. Attach further permissions to it."
  value       = aws_iam_role.api_task.name
}

output "cluster_name" {
  description = "ECS cluster of the services."
  value       = aws_ecs_cluster.main.name
}

output "pages_address" {
  description = "Address of pages inside the network."
  value       = aws_elasticache_replication_group.pages.primary_endpoint_address
}

output "store_addresses" {
  description = "Address of store inside the network."
  value       = [aws_db_instance.store_primary.endpoint]
}

output "alerts_ticket_topic" {
  description = "Alarms to handle during working hours. Subscribe their recipients to this topic."
  value       = aws_sns_topic.alerts_ticket.arn
}
