/**
 * The subcommands and flags of `kube-orrery`, as data. The parser and `--help` both read them, and importing
 * this module has no side effects.
 */

export interface Flag {
  /** Without the leading dashes. */
  readonly name: string;
  readonly short?: string;
  /** The placeholder for its value, such as `FILE`. A flag without one is a switch. */
  readonly value?: string;
  /** It may be given several times. */
  readonly isRepeated?: true;
  /** The value that the parser uses when the flag is absent. */
  readonly default?: string;
  /** An environment variable that overrides `default`. */
  readonly env?: string;
  readonly description: string;
}

export interface CommandSpec {
  /** What the user types to run it. */
  readonly name: string;
  /** Positional arguments as the usage line shows them. Without this, none are accepted. */
  readonly operands?: string;
  readonly description: string;
  readonly flags: readonly Flag[];
  readonly subcommands?: readonly CommandSpec[];
}

/** Every command accepts this flag in addition to its own. */
export const HELP_FLAG = { name: 'help', short: 'h', description: 'Show this help.' } as const satisfies Flag;

const SEED_FLAG = {
  name: 'seed',
  value: 'N',
  default: '42',
  description: 'Seed for all random choices in the simulation.',
} as const satisfies Flag;

const UNTIL_FLAG = {
  name: 'until',
  value: 'DURATION',
  description: 'Stop at this simulated time, such as 30s, instead of at the end of the scenario.',
} as const satisfies Flag;

const PLAIN_HTTP_FLAG = {
  name: 'plain-http',
  description:
    'Serve the Kubernetes API without TLS, under a secret path. kubectl then ignores --token and always ' +
    'acts as the administrator.',
} as const satisfies Flag;

export const SIM_COMMAND = {
  name: 'kube-orrery sim',
  operands: '<scenario.yaml>',
  description:
    'Run a scenario file without a browser. Prints one line per event, then the hash of the whole trace.',
  flags: [
    SEED_FLAG,
    UNTIL_FLAG,
    { name: 'format', value: 'text|jsonl', default: 'text', description: 'Output format for events.' },
  ],
} as const satisfies CommandSpec;

export const DIAGNOSE_COMMAND = {
  name: 'kube-orrery diagnose',
  operands: '<scenario.yaml | snapshot... | ->',
  description:
    'Explain the Pending Pods in a snapshot of a real cluster: the output of kubectl get -o json or yaml, or of ' +
    'kubectl cluster-info dump, from files, folders or standard input (-). Or run a scenario file, and print ' +
    'one chain from symptom to root cause for each problem at its end.',
  flags: [
    { name: 'format', value: 'text|json', default: 'text', description: 'Output format for a snapshot.' },
    { name: 'pod', value: '[NAMESPACE/]NAME', description: 'Explain only this Pod of a snapshot.' },
    {
      name: 'shell',
      value: 'posix|powershell',
      default: 'posix',
      description: "Write the commands of a snapshot's remedies for this shell.",
    },
    SEED_FLAG,
    UNTIL_FLAG,
  ],
} as const satisfies CommandSpec;

export const SERVE_COMMAND = {
  name: 'kube-orrery serve',
  description:
    'Run a simulated cluster for your own kubectl, without a browser. Prints the command that sets KUBECONFIG.',
  flags: [
    { name: 'port', value: 'PORT', default: '0', description: 'Port of the API server; 0 picks a free one.' },
    SEED_FLAG,
    {
      name: 'nodes',
      value: 'N',
      description:
        'Number of nodes, from 1 to 5000. Without --nodes, --nodes-file, --preset or --scenario there are 3.',
    },
    { name: 'nodes-file', value: 'FILE', description: 'Read the list of nodes from a JSON file.' },
    { name: 'preset', value: 'NAME', description: 'Start from a cluster preset, such as ha+dns+metrics.' },
    {
      name: 'speed',
      value: 'N|max',
      description:
        'Simulated seconds per real second, up to 1000. "max" runs faster only while a client is waiting. ' +
        'The default is 1, or max with --control.',
    },
    { name: 'scenario', value: 'FILE', description: 'Run the steps of a scenario file while serving.' },
    PLAIN_HTTP_FLAG,
    {
      name: 'control',
      description:
        'For conformance tests: print the kubeconfig path as JSON, then read JSON commands from standard ' +
        'input until it closes.',
    },
    {
      name: 'real',
      description:
        'For conformance tests: image pulls fail, and the nodes have only the image local/busybox:1.',
    },
  ],
} as const satisfies CommandSpec;

export const FIGURE_COMMAND = {
  name: 'kube-orrery figure',
  operands: "<'command'... | document.md...>",
  description:
    'Draw what a command does in a cluster, and print Markdown with the picture and a link that plays it. Earlier ' +
    'commands are the setup, and the last one is drawn. Given Markdown files, update the figures of their marked ' +
    'shell blocks instead.',
  flags: [
    {
      name: 'out',
      short: 'o',
      value: 'FILE',
      description: 'The file to write. An SVG is named after the command by default.',
    },
    {
      name: 'format',
      value: 'path|step|animation|mermaid',
      description:
        'The last step with the whole path, one step, all steps in a loop, or a sequence diagram. The default ' +
        'is path, or step with --step.',
    },
    { name: 'step', value: 'N', description: 'The step to draw, counted from 1.' },
    {
      name: 'file',
      value: 'PATH',
      isRepeated: true,
      description:
        'A file or folder that the commands can read. Of a folder, the link holds only the files that they do ' +
        'read. Repeat the flag for more.',
    },
    {
      name: 'allow-credential',
      value: 'NAME',
      isRepeated: true,
      description:
        'Publish the credentials in this file, in secret/NAME, or in "commands". Without it, a figure that ' +
        'has any is refused.',
    },
    {
      name: 'preset',
      value: 'NAME',
      default: 'ha+dns+fast-metrics',
      description: 'The cluster in which the commands run.',
    },
    SEED_FLAG,
    {
      name: 'theme',
      value: 'auto|light|dark',
      default: 'auto',
      description: "The colours. auto follows the reader's preference.",
    },
    { name: 'lang', value: 'en|zh-CN', default: 'en', description: 'The language of the figure.' },
    {
      name: 'site',
      value: 'URL|none',
      default: 'http://localhost:4173/',
      description: 'The copy of Kube Orrery that the link opens. none leaves out the link.',
    },
    {
      name: 'check',
      description: 'Write nothing, and exit with 1 if a figure of the Markdown files is out of date.',
    },
  ],
} as const satisfies CommandSpec;

export const ROOT_COMMAND = {
  name: 'kube-orrery',
  description:
    'Serve Kube Orrery, a working model of Kubernetes in a browser tab, and print its URL. Also prints the ' +
    'command that connects your own kubectl to the open page.',
  flags: [
    {
      name: 'port',
      value: 'PORT',
      default: '4173',
      env: 'PORT',
      description: 'Port of the page. If it is in use, the next ten are tried; 0 picks a free one.',
    },
    {
      name: 'classroom',
      description:
        "Also serve the page on this computer's network addresses, and print them for students. kubectl stays " +
        'on localhost.',
    },
    { name: 'no-kubectl', description: 'Do not open a port for kubectl.' },
    PLAIN_HTTP_FLAG,
    { name: 'lessons', value: 'FOLDER', description: 'Also serve the .lesson files in this folder.' },
    { name: 'version', short: 'v', description: 'Print the version.' },
  ],
  subcommands: [SIM_COMMAND, DIAGNOSE_COMMAND, SERVE_COMMAND, FIGURE_COMMAND],
} as const satisfies CommandSpec;
