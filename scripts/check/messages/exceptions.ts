/** Why some of our strings are not in Kubernetes' source. In a text, `{}` stands for a computed value. */
import type { Exception } from './compare.ts';

const APISERVER = 'src/engine/control-plane/apiserver';
const CEL = 'src/kube/schema/cel';

export const EXCEPTIONS: readonly Exception[] = [
  {
    reason: 'standard library',
    why: 'net, net/http, net/url and context',
    texts: [
      /^(Get "[^"]*": )?(dial tcp \{\}: )?(connect: connection refused|i\/o timeout|context deadline exceeded|\{\})$/,
      /^read tcp .*: read: connection timed out$/,
      'failed to call webhook: Post "{}": {}',
      'request did not complete within requested timeout - context deadline exceeded',
      'Error creating leases: error creating storage factory: context deadline exceeded',
      '404 page not found',
      'invalid port {} after host',
      /parse \{\}: invalid URI for request$/,
    ],
  },
  {
    reason: 'standard library',
    why: 'encoding/json, encoding/base64, encoding/asn1, crypto/tls and crypto/x509',
    texts: [
      /^json: cannot unmarshal \S+ (\{\} )?into Go (struct field \S+ of type \S+|value of type struct .*)$/,
      /illegal base64 data at input byte \{\}$/,
      'asn1: syntax error: data truncated',
      'tls: failed to find any PEM data in {} input',
      'tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time {} is after {}',
    ],
  },
  {
    reason: 'standard library',
    why: 'These files model net/netip, regexp and time.',
    paths: [
      'src/base/go/netip.ts',
      'src/base/go/regexp.ts',
      'src/base/go/duration.ts',
      'src/kube/schema/validation/time-error.ts',
    ],
  },
  {
    reason: 'dependency',
    why: 'These files model robfig/cron, blang/semver and distribution/reference.',
    paths: [
      'src/kube/notation/cron.ts',
      `${CEL}/functions/semver-error.ts`,
      'src/kube/notation/image-reference.ts',
    ],
  },
  {
    reason: 'dependency',
    why: "ANTLR, which generates cel-go's parser",
    paths: [`${CEL}/parser.ts`, `${CEL}/lexer.ts`],
    texts: [/^Syntax error: (mismatched input|extraneous input|token recognition error)/, /^expecting \{/],
  },
  {
    reason: 'dependency',
    why: 'go-restful and gRPC',
    texts: [
      '406: Not Acceptable\n\nAvailable representations: {}',
      '415: Unsupported Media Type',
      /^rpc error: code = Unavailable desc = error reading from server: /,
    ],
  },
  {
    reason: 'assembled upstream',
    why: 'Upstream prints a list or a struct into a format string.',
    texts: [
      /^\[invalid bearer token, /,
      "found '{}', expected: in, notin, =, ==, !=, gt, lt",
      /^associative list with keys has an element that omits all key fields \[/,
      /^user "\{\}" \(groups=\[\{\}\]\) is attempting to grant RBAC permissions/,
      'valid values: [{}]',
      /^requested &user\.DefaultInfo\{.*\} without impersonating a user name$/,
      /^(only )?\[Description Type Format /,
      /^pod updates may not change fields other than `spec.containers/,
      'expected string, got &value.valueUnstructured{Value:{}}',
      '{Name:{} HostPort:{} ContainerPort:{} Protocol:{} HostIP:{}}',
      /^struct \{ APIVersion string /,
      /^(\[\]|map\[(string|interface \{\})\])?interface \{\}/,
    ],
  },
  {
    reason: 'assembled upstream',
    why: 'Upstream builds it in several steps, or from constants of another package.',
    texts: [
      /^v1 (Endpoints|ComponentStatus) is deprecated in v1\.\d+\+/,
      'annotation service.kubernetes.io/topology-aware-hints is deprecated, please use service.kubernetes.io/topology-mode instead',
      'invalid continue token: continue key is not valid: server does not recognize this encoded version {}',
      'duplicate field "{}"',
      'target.kind: Unsupported value: "{}": supported values: "Node", "<empty>"',
      'json patch unknown field "[{}].{}"',
      'valid values: "OnFailure", "Never"',
      'ERROR: <input>:{}:{}: {}\n | {}\n | {}^',
      /^must have at most \{\} characters and match regex /,
      /^a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '_'/,
    ],
  },
  {
    reason: 'assembled upstream',
    why: 'A few words that we put into a message that is found',
    texts: [
      '\n  line {}: {}',
      ' without explanation',
      "the Pod's hostname",
      'including a path (/) ',
      'metadata.finalizers: {}: ',
      '{}.{topologyKey, whenUnsatisfiable}',
      'cpu resource',
    ],
  },
  {
    reason: 'simulator',
    why: 'It names Kube Orrery, so nobody takes it for a message of Kubernetes.',
    texts: [/Kube Orrery|kube-orrery:/],
  },
  {
    reason: 'simulator',
    why: 'These files write notices that name Kube Orrery or say what is not simulated.',
    paths: [
      'src/base/bug.ts',
      'src/kube/support/stand-ins.ts',
      `${APISERVER}/warnings/stand-ins.ts`,
      `${APISERVER}/stages/admission/model-limits.ts`,
    ],
  },
  {
    reason: 'simulator',
    why: 'Parts of notices that name Kube Orrery',
    texts: [
      "the webhook's program in Pod {} is not simulated",
      /, and is never called$/,
      ', or omit storageClassName to use "{}"',
      'clientConfig.url is never called, and its requests are admitted',
      'rules: CONNECT requests are not sent to webhooks',
      'matchConditions: a condition that uses authorizer counts as true',
      'error parsing {}: the manifest is larger than {}',
      'the file is nested too deeply, past {}',
    ],
  },
  {
    reason: 'not a refusal',
    why: "kubectl's messages, in modules that it shares with the server",
    texts: [/^error: error validating "/, /^unexpected path string, /, 'error parsing body: '],
  },
  {
    reason: 'not a refusal',
    why: 'Tables, metrics, state charts, and assertions whose text stays out of the run',
    paths: [
      'src/base/encoding/der.ts',
      'src/base/graph/named-values.ts',
      'src/base/hashing/hash.ts',
      'src/base/not-loaded.ts',
      'src/kube/kinds/first-objects.ts',
      'src/kube/printers/',
      'src/kube/support/network-fields.ts',
      'src/kube/support/pod-fields.ts',
      'src/kube/support/storage-fields.ts',
      'src/kube/support/workload-fields.ts',
      `${APISERVER}/apiserver.chart.ts`,
      `${APISERVER}/metrics.ts`,
      `${APISERVER}/service-cleanup.ts`,
    ],
  },
  {
    reason: 'not a refusal',
    why: 'Signatures of CEL functions, and the keys of their overloads',
    paths: [`${CEL}/functions/`],
    texts: [
      /^\S*\([^()]*\): [\w<>{}, ]+$/,
      'map<A, B>',
      /^\w+ (string|bytes|list|map|Quantity|Semver|CIDR)$/,
    ],
  },
  {
    reason: 'not a refusal',
    why: 'Lists of names',
    texts: [
      /^(true false null in )?as break const /,
      /^(int uint double|description type format|any,cert sign)/,
      /^[A-Z\d +-]+$/,
      /^0abt/,
    ],
  },
  {
    reason: 'not a refusal',
    why: 'Names of timers, keys, and labels in the trace',
    texts: [
      /^(watch-end|discovery-check|own-service|req|to revision|HTTP 500:) (\{\})?$/,
      'put compact_rev_key',
      'user system:serviceaccount:{}:{}',
      'TLS alert',
    ],
  },
  {
    reason: 'not a refusal',
    why: 'Media types, and the pages /statusz, /flagz and /metrics/slis',
    texts: [
      /^(text\/plain;|application\/json,) /,
      /^kube-apiserver (status|flag)z$/,
      /^Paths: /,
      /kubernetes_healthcheck/,
    ],
  },
];
