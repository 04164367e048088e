/** Annotations of an Ingress as settings. What cannot be read is as if it were not there, and is said. Models internal/ingress/annotations. */
import { INGRESS_NGINX_PREFIX as PREFIX } from '../../../../../kube/support/network-fields.ts';
import type { ConfigMap } from '../../../../../kube/types/config.ts';
import type { Ingress } from '../../../../../kube/types/network.ts';
import type { CanaryPolicy, ConfigWarning, Settings } from './types.ts';
import { BOOLEANS, VALIDATORS } from './validation.ts';

const SECOND = 1_000_000;

export const DEFAULT_SETTINGS: Settings = {
  rewriteTarget: '',
  useRegex: false,
  sslRedirect: true,
  forceSslRedirect: false,
  preserveTrailingSlash: false,
  appRoot: '',
  serviceUpstream: false,
  backendProtocol: 'HTTP',
  upstreamVhost: '',
  connectTimeoutInUs: 5 * SECOND,
  readTimeoutInUs: 60 * SECOND,
  nextUpstream: ['error', 'timeout'],
  nextUpstreamTries: 3,
};

/** The keys of the controller's ConfigMap that set the default for the annotation of the same name. */
export const CONFIG_MAP_KEYS: ReadonlySet<string> = new Set([
  'ssl-redirect',
  'force-ssl-redirect',
  'preserve-trailing-slash',
  'service-upstream',
  'proxy-connect-timeout',
  'proxy-read-timeout',
  'proxy-next-upstream',
  'proxy-next-upstream-tries',
  // Only the admission webhook reads these.
  'strict-validate-path-type',
  'allow-snippet-annotations',
  'annotations-risk-level',
]);

export interface Annotated {
  readonly settings: Settings;
  /** Null for an Ingress that is none. */
  readonly canary: CanaryPolicy | null;
  /** One sentence an annotation that could not be read. */
  readonly complaints: readonly ConfigWarning[];
}

/** Reads one Ingress' annotations, and notes those that it cannot. */
class Reader {
  readonly complaints: ConfigWarning[] = [];
  private readonly ingress: Ingress;
  private readonly config: ConfigMap['data'];
  private readonly known = new Set<string>();

  constructor(ingress: Ingress, config: ConfigMap['data']) {
    this.config = config;
    this.ingress = ingress;
  }

  private read<T>(name: string, usual: T, parse: (text: string) => T | undefined): T {
    this.known.add(PREFIX + name);
    const configured = CONFIG_MAP_KEYS.has(name) ? this.config?.[name] : undefined;
    const otherwise = configured === undefined ? usual : (parse(configured.trim()) ?? usual);
    const text = this.ingress.metadata.annotations?.[PREFIX + name];
    if (text === undefined || text === '') return otherwise;
    const value = parse(text);
    if (value !== undefined) return value;
    const { namespace = '', name: own = '' } = this.ingress.metadata;
    this.complaints.push({
      place: 'validators.go:244',
      text: `validation error on ingress ${namespace}/${own}: annotation ${name} contains invalid value ${text}`,
    });
    return otherwise;
  }

  /** Says which of nginx' annotations were not asked for. */
  complainOfRest(): void {
    const { namespace = '', name = '', annotations = {} } = this.ingress.metadata;
    for (const key of Object.keys(annotations))
      if (key.startsWith(PREFIX) && !this.known.has(key))
        this.complaints.push({
          place: 'kube-orrery',
          text: `the annotation ${key.slice(PREFIX.length)} of Ingress ${namespace}/${name} is not simulated`,
        });
  }

  flag(name: string, otherwise: boolean): boolean {
    return this.read(name, otherwise, (text) => BOOLEANS.get(text));
  }

  integer(name: string, otherwise: number): number {
    return this.read(name, otherwise, (text) => (/^[+-]?\d{1,9}$/.test(text) ? Number(text) : undefined));
  }

  text(name: keyof typeof VALIDATORS, otherwise = ''): string {
    return this.read(name, otherwise, (text) => (VALIDATORS[name](text) ? text.trim() : undefined));
  }
}

function settingsOf(reader: Reader): Settings {
  const usual = DEFAULT_SETTINGS;
  const protocol = reader.text('backend-protocol', usual.backendProtocol);
  const appRoot = reader.text('app-root');
  const next = reader.text('proxy-next-upstream', usual.nextUpstream.join(' '));
  return {
    rewriteTarget: reader.text('rewrite-target'),
    useRegex: reader.flag('use-regex', usual.useRegex),
    sslRedirect: reader.flag('ssl-redirect', usual.sslRedirect),
    forceSslRedirect: reader.flag('force-ssl-redirect', usual.forceSslRedirect),
    preserveTrailingSlash: reader.flag('preserve-trailing-slash', usual.preserveTrailingSlash),
    appRoot: appRoot.startsWith('/') ? appRoot : '',
    serviceUpstream: reader.flag('service-upstream', usual.serviceUpstream),
    backendProtocol: protocol.toUpperCase(),
    upstreamVhost: reader.text('upstream-vhost'),
    connectTimeoutInUs: secondsOf(reader, 'proxy-connect-timeout', usual.connectTimeoutInUs),
    readTimeoutInUs: secondsOf(reader, 'proxy-read-timeout', usual.readTimeoutInUs),
    nextUpstream: next.split(/\s+/).filter((word) => word !== ''),
    nextUpstreamTries: reader.integer('proxy-next-upstream-tries', usual.nextUpstreamTries),
  };
}

function secondsOf(reader: Reader, name: string, otherwiseInUs: number): number {
  const seconds = reader.integer(name, otherwiseInUs / SECOND);
  return seconds > 0 ? seconds * SECOND : otherwiseInUs;
}

function canaryOf(reader: Reader): CanaryPolicy | null {
  const isCanary = reader.flag('canary', false);
  const policy: CanaryPolicy = {
    weight: reader.integer('canary-weight', 0),
    // A total below 100 counts as 100.
    weightTotal: Math.max(100, reader.integer('canary-weight-total', 100)),
    header: reader.text('canary-by-header'),
    headerValue: reader.text('canary-by-header-value'),
    headerPattern: reader.text('canary-by-header-pattern'),
    cookie: reader.text('canary-by-cookie'),
  };
  return isCanary ? policy : null;
}

export function readAnnotations(ingress: Ingress, config: ConfigMap['data']): Annotated {
  const reader = new Reader(ingress, config);
  const settings = settingsOf(reader);
  const canary = canaryOf(reader);
  reader.complainOfRest();
  return { settings, canary, complaints: reader.complaints };
}
