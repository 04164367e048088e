import { kindOf, qualifiedResource } from '../../../kube/kinds/kinds.ts';
import { objectKey } from '../../../kube/json/value.ts';

/** A value in a YAML text that names another object. */
export interface YamlReference {
  /** Key of the object in the store, as `nodes/node-2`. */
  readonly key: string;
  /** Index of the line, and where in it the name begins and ends. */
  readonly line: number;
  readonly from: number;
  readonly to: number;
}

/** Fields whose value is a name, by the resource it belongs to. */
const BY_FIELD: Readonly<Record<string, string>> = {
  nodeName: 'nodes',
  serviceAccountName: 'serviceaccounts',
  serviceName: 'services',
  secretName: 'secrets',
  claimName: 'persistentvolumeclaims',
  volumeName: 'persistentvolumes',
  storageClassName: 'storageclasses.storage.k8s.io',
};

/** Fields that hold a `name`, by the resource that it belongs to. */
const BY_PARENT: Readonly<Record<string, string>> = {
  configMap: 'configmaps',
  configMapRef: 'configmaps',
  configMapKeyRef: 'configmaps',
  secretRef: 'secrets',
  secretKeyRef: 'secrets',
  service: 'services',
};

const CLUSTER_WIDE = new Set(['nodes', 'persistentvolumes', 'storageclasses.storage.k8s.io']);

interface Name {
  readonly text: string;
  readonly line: number;
  readonly from: number;
}

/** What is read of one mapping: a name and its kind may stand in any order. */
interface Block {
  readonly indent: number;
  readonly parent: string;
  readonly said: Map<string, Name>;
}

const LINE = /^( *)((?:- )*)([\w.-]+):(?: +(.*))?$/;
/** The last thing on a line whose text follows, deeper, as it is. */
const LITERAL = /[-:] [|>][-+\d]*$/;

/** Names of other objects in a text as `kubectl get -o yaml` prints it; whether there are such objects is not asked. Reads each line once. */
export function findYamlReferences(lines: readonly string[]): readonly YamlReference[] {
  const reader = new Reader(
    lines.map((line) => /^ {2}namespace: (\S+)/.exec(line)?.[1]).find(Boolean) ?? 'default',
  );
  let literal = Number.POSITIVE_INFINITY;
  lines.forEach((text, line) => {
    const depth = text.length - text.trimStart().length;
    if (depth > literal || text === '') return;
    literal = LITERAL.test(text) ? depth : Number.POSITIVE_INFINITY;
    reader.read(text, line);
  });
  reader.closeFrom(0);
  return reader.found.sort((a, b) => a.line - b.line);
}

class Reader {
  readonly found: YamlReference[] = [];
  private readonly home: string;
  private readonly open: Block[] = [];
  /** The last field whose value stands on the lines below it. */
  private opener = '';

  constructor(home: string) {
    this.home = home;
  }

  read(text: string, line: number): void {
    const [, spaces = '', dashes = '', field, value = ''] = LINE.exec(text) ?? [];
    if (field === undefined) return;
    const indent = spaces.length + dashes.length;
    this.closeFrom(dashes === '' ? indent + 1 : indent);
    if (this.open.at(-1)?.indent !== indent) this.open.push({ indent, parent: this.opener, said: new Map() });
    if (value === '') {
      this.opener = field;
      return;
    }
    const name = { text: value, line, from: text.length - value.length };
    this.open.at(-1)?.said.set(field, name);
    const resource = Object.hasOwn(BY_FIELD, field) ? BY_FIELD[field] : undefined;
    if (resource !== undefined) this.add(resource, CLUSTER_WIDE.has(resource) ? '' : this.home, name);
  }

  /** Ends all mappings that stand at this indent or deeper. */
  closeFrom(indent: number): void {
    for (let last = this.open.at(-1); last !== undefined && last.indent >= indent; last = this.open.at(-1)) {
      this.open.pop();
      // At the margin the text speaks of its own object.
      if (last.indent > 0) this.close(last);
    }
  }

  private close({ parent, said }: Block): void {
    const name = said.get('name');
    if (name === undefined) return;
    const namespace = said.get('namespace')?.text ?? this.home;
    const kind = said.get('kind')?.text;
    if (kind === undefined) {
      const resource = Object.hasOwn(BY_PARENT, parent) ? BY_PARENT[parent] : undefined;
      if (resource !== undefined) this.add(resource, namespace, name);
      return;
    }
    const resource = kindOf(said.get('apiVersion')?.text ?? 'v1', kind);
    if (resource !== undefined)
      this.add(qualifiedResource(resource), resource.namespaced ? namespace : '', name);
  }

  private add(resource: string, namespace: string, { text, line, from }: Name): void {
    this.found.push({ key: `${resource}/${objectKey(namespace, text)}`, line, from, to: from + text.length });
  }
}
