import { CfnOutput, Duration, Validations } from 'aws-cdk-lib';
import type * as acm from 'aws-cdk-lib/aws-certificatemanager';
import * as cloudfront from 'aws-cdk-lib/aws-cloudfront';
import * as origins from 'aws-cdk-lib/aws-cloudfront-origins';
import type * as logs from 'aws-cdk-lib/aws-logs';
import * as s3 from 'aws-cdk-lib/aws-s3';
import type { Construct } from 'constructs';
import { DEFAULT_ROOT_OBJECT, FAILOVER_STATUS_CODES, MAX_TTL_SECONDS, ORIGIN_TOKEN_HEADER, VIEWER_ADDRESS_FUNCTION } from '../constants';
import type { BucketRole } from './bucket';
import { LogBucket } from './log-bucket';
import { Managed, type ManagedRole } from './managed';

export interface CdnOrigin {
  readonly bucket?: BucketRole;
  /** Domain name of the replica bucket in another region. It serves requests that fail at the first bucket. */
  readonly replicaDomain?: string;
  /** Domain name of an API gateway, or that on the certificate of a load balancer. */
  readonly domainName?: string;
  /** Seconds to wait for an answer. */
  readonly timeout?: number;
  readonly grpc?: boolean;
  /** Forwards the `Host` header. An API gateway accepts only its own name there. */
  readonly viewerHost?: boolean;
  /** The origin recognises the distribution by this value of the header `X-Origin-Token`. */
  readonly token?: string;
  /** Starts `X-Forwarded-For` with the address of the viewer, whatever the viewer sends. */
  readonly viewerAddress?: boolean;
  /** The patterns among `paths` whose responses are cached. Default: all requests. */
  readonly cachedPaths?: string[];
}

/** `public` removes `Set-Cookie` from the responses, and `anonymous` also the cookies from the requests. */
type Shared = 'public' | 'anonymous';

/** CloudFront caches these errors for 10 s, with any default TTL. */
const CACHED_ERRORS = [404, 414, 500, 501, 502, 503, 504];

export interface CdnProps {
  /** The first origin serves all requests that match no path. */
  readonly origins: readonly [CdnOrigin, ...CdnOrigin[]];
  /** The index of the origin for each path pattern. The first match counts. */
  readonly paths?: Record<string, number>;
  /** Headers with credentials, for the cache key of services. Default: `Authorization`. */
  readonly keyHeaders?: string[];
  /** Default TTL in seconds, for responses without cache headers. */
  readonly ttl: number;
  /** Caches a response of a service only if its headers allow it, or its path is `shared`. Without it, visitors can get the same `Set-Cookie`. */
  readonly optIn?: boolean;
  /** The path patterns at which a service is cached for `ttl`. `*` stands for the requests that match no path. */
  readonly shared?: Record<string, Shared>;
  readonly compress: boolean;
  /** Publishes the cache hit rate and other metrics that have a price. */
  readonly additionalMetrics?: boolean;
  /** ARN of a web ACL with the scope CLOUDFRONT. */
  readonly firewallArn?: string;
  readonly domainNames?: string[];
  readonly certificate?: acm.ICertificate;
  readonly logRetention: logs.RetentionDays;
  /** Name of a log bucket in us-east-1, for stacks in opt-in regions, to which CloudFront delivers no logs. */
  readonly logBucketName?: string;
}

/** A private bucket as an origin. A `BucketReader` allows the distribution to read it. */
class PrivateBucket extends cloudfront.OriginBase {
  constructor(domainName: string, originAccessControlId: string) {
    super(domainName, { originAccessControlId });
  }

  protected override renderS3OriginConfig(): cloudfront.CfnDistribution.S3OriginConfigProperty {
    return { originAccessIdentity: '' };
  }
}

/** The interface of the role `cdn`. */
export interface CdnRole extends ManagedRole {
  readonly distribution: cloudfront.Distribution;
}

/** A CloudFront distribution with HTTPS and access logs. */
export class Cdn extends Managed implements CdnRole {
  readonly distribution: cloudfront.Distribution;

  constructor(scope: Construct, id: string, props: CdnProps) {
    super(scope, id);
    const behaviourOf = (origin: CdnOrigin): cloudfront.BehaviorOptions =>
      origin.bucket ? this.files(origin.bucket, origin.replicaDomain, props) : this.service(origin, props);
    const [first, ...others] = props.origins;
    const fallback = behaviourOf(first);
    const behaviours = [fallback, ...others.map(behaviourOf)];
    const behaviourAt = (path: string, index: number): cloudfront.BehaviorOptions => ({
      ...(behaviours[index] ?? fallback),
      ...(props.origins[index]?.cachedPaths?.includes(path) === false && { cachePolicy: cloudfront.CachePolicy.CACHING_DISABLED }),
      ...this.sharing(props.origins[index] ?? first, props, props.shared?.[path]),
    });
    const defaultBehavior = behaviourAt('*', 0);
    const additionalBehaviors = Object.fromEntries(
      Object.entries(props.paths ?? {}).map(([path, index]) => [path, behaviourAt(path, index)]),
    );
    const logBucket = props.logBucketName
      ? s3.Bucket.fromBucketAttributes(this, 'EdgeLogs', { bucketName: props.logBucketName, region: 'us-east-1' })
      : new LogBucket(this, 'Logs', props.logRetention, s3.ObjectOwnership.BUCKET_OWNER_PREFERRED);
    this.distribution = new cloudfront.Distribution(this, 'Distribution', {
      comment: this.node.path,
      httpVersion: cloudfront.HttpVersion.HTTP2_AND_3,
      priceClass: cloudfront.PriceClass.PRICE_CLASS_ALL,
      defaultBehavior,
      additionalBehaviors,
      webAclId: props.firewallArn,
      publishAdditionalMetrics: props.additionalMetrics,
      enableLogging: true,
      logBucket,
      ...(props.optIn && { errorResponses: CACHED_ERRORS.map((httpStatus) => ({ httpStatus, ttl: Duration.seconds(0) })) }),
      ...(first.bucket && { defaultRootObject: DEFAULT_ROOT_OBJECT }),
      ...(props.certificate && {
        domainNames: props.domainNames,
        certificate: props.certificate,
        minimumProtocolVersion: cloudfront.SecurityPolicyProtocol.TLS_V1_2_2021,
      }),
    });
    const url = 'https://' + this.distribution.domainName;
    this.links.DISTRIBUTION_ID = this.distribution.distributionId;
    this.links.URL = url;
    this.arns.push(this.distribution.distributionArn);
    new CfnOutput(this, 'Url', { value: url, description: 'URL of the distribution.' });
    Validations.of(this.distribution).acknowledge({
      id: 'AwsSolutions-CFR1',
      reason: 'The design serves users in all countries.',
    });
    if (props.firewallArn === undefined) {
      Validations.of(this.distribution).acknowledge({
        id: 'AwsSolutions-CFR2',
        reason: 'The design has no WAF in front of it.',
      });
    }
    if (!props.certificate) {
      Validations.of(this.distribution).acknowledge({
        id: 'AwsSolutions-CFR4',
        reason: 'Without a domain, the default certificate of CloudFront sets the TLS version.',
      });
    }
  }

  /** Caches files by path only. */
  private files(bucket: BucketRole, replicaDomain: string | undefined, { ttl, compress }: CdnProps): cloudfront.BehaviorOptions {
    const access = this.getOrCreate('Access', (name) => new cloudfront.S3OriginAccessControl(this, name));
    const origin = (domainName: string): PrivateBucket => new PrivateBucket(domainName, access.originAccessControlId);
    return {
      origin: replicaDomain
        ? new origins.OriginGroup({
            primaryOrigin: origin(bucket.domainName),
            fallbackOrigin: origin(replicaDomain),
            fallbackStatusCodes: FAILOVER_STATUS_CODES,
          })
        : origin(bucket.domainName),
      cachePolicy: this.getOrCreate('FilesPolicy', (name) => this.policy(name, ttl, compress, {})),
      allowedMethods: cloudfront.AllowedMethods.ALLOW_GET_HEAD_OPTIONS,
      ...this.common(compress),
    };
  }

  /** Forwards requests to a service. The cache key includes credentials, so no caller receives the response of another. */
  private service(origin: CdnOrigin, props: CdnProps): cloudfront.BehaviorOptions {
    const { domainName = '', timeout, grpc, viewerHost, token, viewerAddress } = origin;
    const { compress } = props;
    return {
      origin: new origins.HttpOrigin(domainName, {
        protocolPolicy: cloudfront.OriginProtocolPolicy.HTTPS_ONLY,
        originSslProtocols: [cloudfront.OriginSslPolicy.TLS_V1_2],
        readTimeout: timeout === undefined ? undefined : Duration.seconds(timeout),
        customHeaders: token === undefined ? undefined : Object.fromEntries([[ORIGIN_TOKEN_HEADER, token]]),
      }),
      functionAssociations: viewerAddress ? [this.viewerAddress()] : undefined,
      enableGrpc: grpc,
      cachePolicy: this.servicePolicy(viewerHost, props),
      originRequestPolicy: viewerHost
        ? cloudfront.OriginRequestPolicy.ALL_VIEWER
        : cloudfront.OriginRequestPolicy.ALL_VIEWER_EXCEPT_HOST_HEADER,
      allowedMethods: cloudfront.AllowedMethods.ALLOW_ALL,
      ...this.common(compress),
    };
  }

  /** The rate limit of an origin counts the first address in `X-Forwarded-For`, which a viewer could otherwise choose. */
  private viewerAddress(): cloudfront.FunctionAssociation {
    const props = { runtime: cloudfront.FunctionRuntime.JS_2_0, code: cloudfront.FunctionCode.fromInline(VIEWER_ADDRESS_FUNCTION) };
    return {
      eventType: cloudfront.FunctionEventType.VIEWER_REQUEST,
      function: this.getOrCreate('ViewerAddress', (name) => new cloudfront.Function(this, name, props)),
    };
  }

  private servicePolicy(viewerHost: boolean | undefined, props: CdnProps, shared?: Shared): cloudfront.CachePolicy {
    const { ttl, optIn, compress, keyHeaders = ['Authorization'] } = props;
    const prefix = shared ? { public: 'Public', anonymous: 'Anonymous' }[shared] : '';
    return this.getOrCreate(prefix + (viewerHost ? 'HostsPolicy' : 'ServicesPolicy'), (name) =>
      this.policy(name, optIn && !shared ? 0 : ttl, compress, {
        cookieBehavior: shared === 'anonymous' ? cloudfront.CacheCookieBehavior.none() : cloudfront.CacheCookieBehavior.all(),
        headerBehavior: cloudfront.CacheHeaderBehavior.allowList(...(viewerHost ? [...keyHeaders, 'Host'].sort() : keyHeaders)),
        queryStringBehavior: cloudfront.CacheQueryStringBehavior.all(),
      }),
    );
  }

  /** CloudFront stores `Set-Cookie` with a response. Visitors who share the response must not get it. */
  private sharing({ viewerHost }: CdnOrigin, props: CdnProps, shared?: Shared): cloudfront.AddBehaviorOptions {
    if (!shared) return {};
    const headers: cloudfront.ResponseHeadersPolicyProps = {
      removeHeaders: ['Set-Cookie'],
      // The headers of the managed SecurityHeadersPolicy.
      securityHeadersBehavior: {
        contentTypeOptions: { override: true },
        frameOptions: { frameOption: cloudfront.HeadersFrameOption.SAMEORIGIN, override: false },
        referrerPolicy: { referrerPolicy: cloudfront.HeadersReferrerPolicy.STRICT_ORIGIN_WHEN_CROSS_ORIGIN, override: false },
        strictTransportSecurity: { accessControlMaxAge: Duration.days(365), override: false },
        xssProtection: { protection: true, modeBlock: true, override: false },
      },
    };
    return {
      cachePolicy: this.servicePolicy(viewerHost, props, shared),
      responseHeadersPolicy: this.getOrCreate('SharedHeaders', (name) => new cloudfront.ResponseHeadersPolicy(this, name, headers)),
      ...(shared === 'anonymous' && { originRequestPolicy: undefined }),
    };
  }

  private common(compress: boolean): Omit<cloudfront.BehaviorOptions, 'origin'> {
    return {
      viewerProtocolPolicy: cloudfront.ViewerProtocolPolicy.REDIRECT_TO_HTTPS,
      responseHeadersPolicy: cloudfront.ResponseHeadersPolicy.SECURITY_HEADERS,
      compress,
    };
  }

  private policy(name: string, ttl: number, compress: boolean, key: cloudfront.CachePolicyProps): cloudfront.CachePolicy {
    return new cloudfront.CachePolicy(this, name, {
      minTtl: Duration.seconds(0),
      defaultTtl: Duration.seconds(ttl),
      maxTtl: Duration.seconds(MAX_TTL_SECONDS),
      enableAcceptEncodingBrotli: compress,
      enableAcceptEncodingGzip: compress,
      ...key,
    });
  }

  /** Returns the child with a name, and creates it at the first call: origins of one type share a policy. */
  private getOrCreate<T extends Construct>(name: string, make: (name: string) => T): T {
    return (this.node.tryFindChild(name) as T | undefined) ?? make(name);
  }
}
