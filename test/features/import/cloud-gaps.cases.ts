import { describe, expect, test } from 'vitest';
import { imported, importFiles } from './imported.js';

/** A block in HCL. Semicolons separate its lines. */
const block = (head: string, body = ''): string => `${head.replace(/ (\w+)/g, ' "$1"')} {\n${body.replaceAll(';', '\n')}\n}\n`;
const aws = (head: string, body = ''): string => block(`resource aws_${head}`, body);
const terraform = (...blocks: string[]): ReturnType<typeof imported> => imported({ 'main.tf': blocks.join('') });

describe('values of Terraform that are set elsewhere', () => {
  const stage = block('variable env', 'default = "dev"');
  const sized = block('variable tasks', 'default = 3') + aws('ecs_service web', 'desired_count = var.tasks');

  test('finds the spelling of production in a local module', async () => {
    const { text } = await imported({
      'main.tf': stage + block('module shop', 'source = "./shop"; env = var.env'),
      'shop/main.tf': block('variable env') + aws('ecs_service web', 'desired_count = var.env == "prd" ? 6 : 1'),
    });
    expect(text).toContain('replicas: 6');
  });

  test('says so when the default selects development', () => {
    expect(importFiles({ 'main.tf': stage + aws('ecs_service web', 'desired_count = var.env == "dev" ? 1 : 6') }).development).toBe(true);
  });

  test('assumes only the sizes that come from defaults', async () => {
    const { text, notes } = await terraform(sized, block('variable domain'), aws('ecs_service api', 'desired_count = 2'));
    expect(text).toContain('replicas: assumed 3');
    expect(text).toContain('replicas: 2');
    expect(notes).toContain('Which values do the Terraform variables have');
  });

  test('trusts defaults beside a file of variables, or when only a secret is missing', async () => {
    expect((await terraform(sized, block('variable password'))).text).toContain('replicas: 3');
    expect(importFiles({ 'main.tf': sized + block('variable domain'), 'terraform.tfvars': 'domain = "a"' }).text).toContain('replicas: 3');
  });
});

describe('indirect references on AWS', () => {
  const cdn = block('variable zone') + aws('cloudfront_distribution edge', 'origin { domain_name = "back.${var.zone}" }');
  const sam = (Resources: object): object => ({ Transform: 'AWS::Serverless-2016-10-31', Resources });
  const include = { 'Fn::Transform': { Name: 'AWS::Include', Parameters: { Location: 'paths.yaml' } } };
  const api = sam({
    Door: { Type: 'AWS::Serverless::Api', Properties: { DefinitionBody: include } },
    Orders: { Type: 'AWS::Serverless::Function' },
  });

  test('follows an origin through its DNS record, or asks for it', async () => {
    const record = aws('route53_record back', 'name = "back.${var.zone}"; alias { name = aws_lb.front.dns_name }');
    expect((await terraform(cdn, record, aws('lb front'))).calls).toEqual(['edge -> front']);
    expect((await terraform(cdn)).notes).toContain('What is behind edge?');
  });

  test('reads the file of AWS::Include', async () => {
    expect((await imported({ 'app.json': api, 'paths.yaml': 'uri: !Sub ${Orders.Arn}' })).calls).toEqual(['door -> orders']);
    expect((await imported({ 'app.json': api, 'paths.yaml': include })).notes).toContain('What is behind Door?');
    for (const more of [{}, { 'paths.yaml': 'a: [' }]) expect(importFiles({ 'app.json': api, ...more }).caveat).toContain('AWS::Include');
  });

  test('leaves out hosts that join ECS through cloud-init', async () => {
    const { text } = await terraform(
      block('data cloudinit_config boot', 'part { content = "ECS_CLUSTER=shop" }'),
      aws('launch_template hosts', 'user_data = data.cloudinit_config.boot.rendered'),
      aws('autoscaling_group hosts', 'launch_template { id = aws_launch_template.hosts.id }'),
      aws('ecs_service web'),
    );
    expect(text).not.toContain('hosts');
  });

  test('does not state that one of two services in a target group is alone', async () => {
    const body = 'desired_count = 1; load_balancer { target_group_arn = aws_lb_target_group.all.arn }';
    const { text } = await terraform(aws('lb_target_group all'), aws('ecs_service blue', body), aws('ecs_service green', body));
    expect(text.match(/replicas: assumed 1/g)).toHaveLength(2);
  });

  test('asks about resources that are not read', async () => {
    expect((await terraform(aws('ecs_service web'), aws('batch_job_queue jobs'))).notes).toContain('batch_job_queue do?');
  });

  test('assumes a call that only a permission shows, when variables show the others', async () => {
    const Properties = {
      Environment: { Variables: { FILES: { Ref: 'Files' } } },
      Policies: [{ S3ReadPolicy: { BucketName: { Ref: 'Old' } } }],
    };
    const bucket = { Type: 'AWS::S3::Bucket' };
    const { text } = await imported({
      'app.json': sam({ Files: bucket, Old: bucket, Orders: { Type: 'AWS::Serverless::Function', Properties } }),
    });
    expect(text).toContain('assumed orders -> old');
    expect(text).toContain('  orders -> files');
  });

  test('assumes the stores that are created elsewhere, or asks for them', async () => {
    const environment = { PHOTO_BUCKET: 'hunter2-photos', USER_TABLE: 'members' };
    const events = [{ http: 'GET /' }, { sqs: 'arn:aws:sqs:eu-west-1:1:jobs' }];
    const { text, notes } = await imported({
      'serverless.json': { service: 'shop', provider: { name: 'aws' }, functions: { resize: { handler: 'a.b', environment, events } } },
    });
    expect(text).toContain('assumed resize -> photo_bucket');
    expect(text).toContain('retention: assumed 4d');
    expect(notes).toContain('Which store does USER_TABLE name?');
  });
});
