/** Helm's commands and flags, for the simulated helm's parser and the page's completion. */

/**
 * Flags are declared as words: `wait` is a switch, `set=` takes a value, and `f,values=` has a short form.
 * A leading `!` marks a flag of the real Helm that is not simulated.
 */
export const GLOBAL_FLAGS = `n,namespace= kube-context= kube-as-user= kube-as-group= kube-token= debug h,help color= colour=
  no-color burst-limit= qps= !kubeconfig= !kube-apiserver= !kube-ca-file= !kube-insecure-skip-tls-verify
  !kube-tls-server-name= !content-cache= !registry-config= !repository-cache= !repository-config=`;

export interface FlagSpec {
  readonly name: string;
  readonly short: string;
  readonly takesValue: boolean;
  readonly isSimulated: boolean;
}

export function flagSpecs(declared: string): readonly FlagSpec[] {
  return [...declared.matchAll(/(!)?(?:(\w),)?([\w-]+)(=)?/g)].map(
    ([, gap, short = '', name = '', value]) => ({
      name,
      short,
      takesValue: value !== undefined,
      isSimulated: gap === undefined,
    }),
  );
}

const LOGIN = '!ca-file= !cert-file= !key-file= !insecure-skip-tls-verify !username= !password=';
const SIGNING = `${LOGIN} !keyring= !plain-http !verify`;
const SOURCE = `version= devel repo= ${SIGNING} !pass-credentials`;
const VALUES = 'f,values= set= set-string= set-json= set-file= set-literal= skip-schema-validation';
const APPLY = 'dry-run wait wait-for-jobs timeout= no-hooks force-conflicts force-replace force';
const DEPLOY = `${VALUES} ${SOURCE} ${APPLY} create-namespace description= l,labels= rollback-on-failure atomic skip-crds
  dependency-update take-ownership hide-notes render-subchart-notes disable-openapi-validation !enable-dns !post-renderer=
  !post-renderer-args=`;
const INSTALL = `${DEPLOY} g,generate-name replace server-side !name-template=`;
const REVISE = 'server-side= history-max= cleanup-on-fail';
const DEPENDENCY = `skip-refresh ${SIGNING}`;

/** Name, arguments, summary and flags. Arguments in brackets are optional, and `...` allows more. */
const TABLE = [
  ['install', '[NAME] CHART ...', 'Install a chart as a new release', `${INSTALL} hide-secret o,output=`],
  [
    'upgrade',
    'RELEASE CHART',
    'Change the chart or the values of a release',
    `${DEPLOY} ${REVISE} i,install reuse-values reset-values reset-then-reuse-values hide-secret o,output=`,
  ],
  ['rollback', 'RELEASE [REVISION] ...', 'Return a release to an earlier revision', `${APPLY} ${REVISE}`],
  [
    'uninstall',
    'RELEASE ...',
    'Delete a release and its objects',
    'keep-history ignore-not-found cascade= description= dry-run no-hooks timeout= wait',
  ],
  ['test', 'RELEASE', "Run a release's test hooks", 'logs filter= timeout='],
  [
    'list',
    '',
    'List releases',
    `A,all-namespaces q,short f,filter= l,selector= d,date r,reverse m,max= offset= no-headers time-format= deployed failed
    pending superseded uninstalled uninstalling o,output=`,
  ],
  ['history', 'RELEASE', 'List the revisions of a release', 'max= o,output='],
  ['status', 'RELEASE', 'Show the state of a release and its objects', 'revision= o,output='],
  ['get values', 'RELEASE', 'Show the values of a release', 'a,all revision= o,output='],
  ['get manifest', 'RELEASE', 'Show the rendered manifest of a release', 'revision='],
  ['get hooks', 'RELEASE', 'Show the hooks of a release', 'revision='],
  ['get notes', 'RELEASE', 'Show the notes of a release', 'revision='],
  ['get metadata', 'RELEASE', 'Show the chart, revision and labels of a release', 'revision= o,output='],
  ['get all', 'RELEASE', 'Show everything that is stored for a release', 'revision= !template='],
  ['create', 'NAME', 'Create a starter chart', '!p,starter='],
  [
    'template',
    '[NAME] CHART ...',
    'Render a chart without installing it',
    `${INSTALL} s,show-only= include-crds skip-tests is-upgrade kube-version= a,api-versions= output-dir= release-name validate`,
  ],
  [
    'lint',
    '[PATH] ...',
    'Check a chart for mistakes',
    `${VALUES} strict quiet kube-version= !with-subcharts`,
  ],
  [
    'package',
    'PATH ...',
    'Pack a chart directory into a .tgz file',
    `version= app-version= d,destination= u,dependency-update ${SIGNING} !sign !key= !passphrase-file=`,
  ],
  ['dependency list', '[CHART]', "List a chart's dependencies", 'max-col-width='],
  ['dependency update', '[CHART]', 'Download the dependencies in Chart.yaml', DEPENDENCY],
  ['dependency build', '[CHART]', 'Download the dependencies in Chart.lock', DEPENDENCY],
  [
    'repo add',
    'NAME URL',
    'Add a chart repository',
    `force-update no-update timeout= allow-deprecated-repos ${LOGIN} !pass-credentials !password-stdin`,
  ],
  ['repo list', '', 'List the chart repositories', 'no-headers o,output='],
  ['repo update', '[NAME] ...', 'Download the indexes of the repositories again', 'timeout='],
  ['repo remove', 'NAME ...', 'Remove chart repositories', ''],
  [
    'search repo',
    '[KEYWORD] ...',
    'Search the repositories for charts',
    'l,versions version= devel r,regexp max-col-width= fail-on-no-result o,output=',
  ],
  ['show chart', 'CHART', "Show a chart's Chart.yaml", SOURCE],
  ['show values', 'CHART', "Show a chart's default values", `${SOURCE} !jsonpath=`],
  ['show readme', 'CHART', "Show a chart's README", SOURCE],
  ['show crds', 'CHART', "Show a chart's CRDs", SOURCE],
  ['show all', 'CHART', "Show a chart's metadata, values, README and CRDs", SOURCE],
  ['pull', 'CHART ...', 'Download a chart', `${SOURCE} d,destination= untar untardir= !prov`],
  ['completion bash', '', 'Print the completion script for bash', 'no-descriptions'],
  ['version', '', 'Show the version of Helm', 'short !template='],
] as const;

export interface HelmCommand {
  readonly name: (typeof TABLE)[number][0];
  readonly usage: string;
  readonly summary: string;
  readonly flags: string;
}

export const HELM_COMMANDS: readonly HelmCommand[] = TABLE.map(([name, usage, summary, flags]) => ({
  name,
  usage,
  summary,
  flags,
}));

/** Each entry is a name, followed by its aliases. */
const ALIASES = [
  ['uninstall', 'del', 'delete', 'un'],
  ['list', 'ls'],
  ['history', 'hist'],
  ['dependency', 'dep', 'dependencies'],
  ['show', 'inspect'],
  ['pull', 'fetch'],
  ['update', 'up'],
  ['remove', 'rm'],
];

export const resolveAlias = (word: string): string =>
  ALIASES.find((names) => names.includes(word))?.[0] ?? word;
