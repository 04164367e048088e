/**
 * `kubectl kustomize`: a folder's kustomization.yaml, and those that it builds on, become one list of objects. Models kustomize v5.8 api/internal/target/kusttarget.go. What
 * would need a network, a program or a schema of one's own is not simulated, and says so.
 */
import { lookupTable } from '../../../../base/lookup.ts';
import { parseManifest, parseManifestValue } from '../../../../kube/manifest/manifest.ts';
import { isObject, type JsonObject } from '../../../../kube/json/value.ts';
import { noteRead } from '../../../os/files/read-observer.ts';
import { generateResource, type GeneratorArgs, type GeneratorOptions, nameSuffixHash } from './generators.ts';
import { type Patch, patched } from './patches.ts';
import { withFixedReferences } from './references.ts';
import {
  idText,
  hasOrHadName,
  kindOfResource,
  KustomizeError,
  metadataOf,
  nameOf,
  renamed,
  type Resource,
} from './resource.ts';
import { inLegacyOrder } from './sort.ts';
import {
  type WorkloadTransforms,
  applyWorkloadTransforms,
  type MetadataTransforms,
  applyMetadataTransforms,
} from './transform.ts';

interface Kustomization extends MetadataTransforms, WorkloadTransforms {
  readonly resources?: readonly string[];
  readonly bases?: readonly string[];
  readonly components?: readonly string[];
  readonly configMapGenerator?: readonly GeneratorArgs[];
  readonly secretGenerator?: readonly GeneratorArgs[];
  readonly generatorOptions?: GeneratorOptions;
  readonly patches?: readonly Patch[];
  readonly patchesStrategicMerge?: readonly string[];
  readonly patchesJson6902?: readonly Patch[];
}

const FILE_NAMES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];
const KNOWN: ReadonlySet<string> = new Set([
  'apiVersion',
  'kind',
  'metadata',
  'resources',
  'bases',
  'components',
  'namespace',
  'namePrefix',
  'nameSuffix',

  'labels',
  'commonLabels',
  'commonAnnotations',
  'images',
  'replicas',
  'configMapGenerator',
  'secretGenerator',
  'generatorOptions',
  'patches',
  'patchesStrategicMerge',
  'patchesJson6902',
  'sortOptions',
]);
const NOT_YET: ReadonlySet<string> = new Set([
  'buildMetadata',
  'configurations',
  'crds',
  'generators',
  'helmCharts',
  'helmGlobals',
  'openapi',
  'replacements',
  'transformers',
  'validators',
  'vars',
  'imageTags',
  'helmChartInflationGenerator',
]);
const DEPRECATED: Readonly<Record<string, string>> = lookupTable({
  bases: 'resources',
  commonLabels: 'labels',
  patchesJson6902: 'patches',
  patchesStrategicMerge: 'patches',
});
/** A path from a folder, without `.` and `..`; empty is where kubectl was called. */
function pathFrom(folder: string, path: string): string {
  const steps = path.startsWith('/') ? [] : folder.split('/').filter((step) => step !== '');
  for (const step of path.split('/')) {
    if (step === '..' && steps.length > 0 && steps.at(-1) !== '..') steps.pop();
    else if (step !== '' && step !== '.') steps.push(step);
  }
  return steps.join('/');
}

export interface Built {
  readonly objects: readonly JsonObject[];
  /** What kustomize says beside them. */
  readonly warnings: readonly string[];
}

/** YAML reads an unquoted `newTag: 1.28` as a number. */
function refuseNumericTags(images: unknown): void {
  if (Array.isArray(images) && images.some((image) => isObject(image) && typeof image['newTag'] === 'number'))
    throw new KustomizeError(
      'invalid Kustomization: json: cannot unmarshal number into Go struct field Image.images.newTag of type string',
    );
}

/** What an earlier release accepted. */
interface Leniency {
  readonly allowsNumericTags?: true;
  readonly allowsInvalidUtf8?: true;
}

class Build {
  readonly warnings = new Set<string>();
  /** Folders that are being built, outermost first. */
  private readonly open: string[] = [];
  private readonly files: ReadonlyMap<string, string>;
  private readonly leniency: Leniency;

  constructor(files: Readonly<Record<string, string>>, leniency: Leniency) {
    this.leniency = leniency;
    this.files = new Map(Object.entries(files).map(([path, text]) => [pathFrom('', path), text]));
  }

  run(folder: string): readonly JsonObject[] {
    const hashed = this.target(folder, []).map((resource) =>
      resource.isHashed ? renamed(resource, `${nameOf(resource)}-${nameSuffixHash(resource)}`) : resource,
    );
    const isLocal = (resource: Resource) => {
      const { annotations } = metadataOf(resource);
      return isObject(annotations) && annotations['config.kubernetes.io/local-config'] === 'true';
    };
    const fixed = hashed.map((resource) => withFixedReferences(resource, hashed));
    return inLegacyOrder(fixed.filter((resource) => !isLocal(resource))).map(({ object }) => object);
  }

  private read(folder: string, name: string): string | undefined {
    const path = pathFrom(folder, name);
    const text = this.files.get(path);
    if (text !== undefined) noteRead(`/${path}`, text);
    return text;
  }

  private fileIn(folder: string, path: string): string {
    const text = this.read(folder, path);
    if (text === undefined) throw new KustomizeError(`${this.notThere(folder, path)}`);
    return text;
  }

  private notThere(folder: string, path: string): string {
    const whole = pathFrom(folder, path);
    return `evalsymlink failure on '${whole}' : lstat ${whole}: no such file or directory`;
  }

  /** The kustomization of a folder, checked. */
  private load(folder: string): Kustomization {
    const found = FILE_NAMES.filter((name) => this.files.has(pathFrom(folder, name)));
    const below = folder === '' ? '' : `${folder}/`;
    if (found.length > 1)
      throw new KustomizeError(`Found multiple kustomization files under: ${folder || '.'}\n`);
    if (found.length === 0) {
      if (folder !== '' && ![...this.files.keys()].some((path) => path.startsWith(below)))
        throw new KustomizeError(
          `must build at directory: not a valid directory: ${this.notThere('', folder)}`,
        );
      throw new KustomizeError(
        `unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '${folder || '.'}'`,
      );
    }
    const read = parseManifestValue(this.fileIn(folder, found[0] as string));
    if ('problem' in read) throw new KustomizeError(`invalid Kustomization: ${read.problem}`);
    if (read.value === null) throw new KustomizeError(`${found[0]} is empty`);
    if (!isObject(read.value))
      throw new KustomizeError(
        'invalid Kustomization: json: cannot unmarshal into Go value of type types.Kustomization',
      );
    for (const field of Object.keys(read.value)) {
      if (NOT_YET.has(field))
        throw new KustomizeError(`kube-orrery: the field ${field} of a kustomization is not simulated yet`);
      if (!KNOWN.has(field))
        throw new KustomizeError(`invalid Kustomization: json: unknown field "${field}"`);
      const instead = DEPRECATED[field];
      if (instead !== undefined)
        this.warnings.add(
          `# Warning: '${field}' is deprecated. Please use '${instead}' instead. Run 'kustomize edit fix' to update your Kustomization automatically.`,
        );
    }
    if (!this.leniency.allowsNumericTags) refuseNumericTags(read.value['images']);
    return read.value as Kustomization;
  }

  /** What a folder makes of the resources that are there; a component begins with those of who names it. */
  private target(folder: string, from: readonly Resource[]): readonly Resource[] {
    const visited = this.open.find(
      (one) => one === folder || one.startsWith(folder === '' ? '' : `${folder}/`),
    );
    if (visited !== undefined)
      throw new KustomizeError(
        `cycle detected: candidate root '${folder || '.'}' contains visited root '${visited || '.'}'`,
      );
    this.open.push(folder);
    const kustomization = this.load(folder);
    const paths = [...(kustomization.resources ?? []), ...(kustomization.bases ?? [])];
    let resources = paths.reduce((all, path) => this.added(all, folder, path), from);
    resources = this.generate(resources, folder, kustomization);
    for (const path of kustomization.components ?? [])
      resources = this.target(pathFrom(folder, path), resources);
    this.open.pop();
    return this.transformed(resources, folder, kustomization);
  }

  private added(all: readonly Resource[], folder: string, path: string): readonly Resource[] {
    if (/^[a-z]+:\/\/|^git@|\?ref=|^github\.com\//.test(path))
      throw new KustomizeError(
        `kube-orrery: ${path} cannot be fetched: the simulated kubectl has no network`,
      );
    const text = this.read(folder, path);
    const news = text === undefined ? this.fromFolder(folder, path) : this.fromText(text, path);
    const seen = new Set(all.map((resource) => idText(resource)));
    for (const resource of news) {
      const id = idText(resource);
      if (seen.has(id))
        throw new KustomizeError(
          `accumulating resources: accumulation err='merging resources from '${path}': may not add resource with an already registered id: ${id}'`,
        );
      seen.add(id);
    }
    return [...all, ...news];
  }

  private fromFolder(folder: string, path: string): readonly Resource[] {
    const below = pathFrom(folder, path);
    if (![...this.files.keys()].some((name) => below === '' || name.startsWith(`${below}/`))) {
      const missing = this.notThere(folder, path);
      throw new KustomizeError(
        `accumulating resources: accumulation err='accumulating resources from '${path}': ${missing}': must build at directory: not a valid directory: ${missing}`,
      );
    }
    return this.target(below, []);
  }

  private fromText(text: string, path: string): readonly Resource[] {
    const manifest = parseManifest(text, path);
    if ('error' in manifest)
      throw new KustomizeError(
        `accumulating resources: accumulating resources from '${path}': ${manifest.error.message}`,
      );
    const objects = manifest.documents.flatMap(({ value }) =>
      value['kind'] === 'List' && Array.isArray(value['items'])
        ? (value['items'] as readonly JsonObject[])
        : [value],
    );
    return objects.map((object) => ({ object, oldNames: [], isHashed: false }));
  }

  private generate(
    resources: readonly Resource[],
    folder: string,
    { configMapGenerator = [], secretGenerator = [], generatorOptions = {} }: Kustomization,
  ): readonly Resource[] {
    const read = (path: string) => this.fileIn(folder, path);
    const { allowsInvalidUtf8 = false } = this.leniency;
    const news = [
      ...configMapGenerator.map((args) => ({
        args,
        made: generateResource('ConfigMap', args, generatorOptions, read, allowsInvalidUtf8),
      })),
      ...secretGenerator.map((args) => ({
        args,
        made: generateResource('Secret', args, generatorOptions, read, allowsInvalidUtf8),
      })),
    ];
    return news.reduce((all, { args, made }) => absorbed(all, made, args.behavior), resources);
  }

  private transformed(from: readonly Resource[], folder: string, k: Kustomization): readonly Resource[] {
    let all = from;
    for (const entry of k.patchesStrategicMerge ?? [])
      all = patched(all, this.read(folder, entry) ?? entry, undefined);
    for (const patch of k.patches ?? []) all = this.afterPatch(all, folder, patch);
    all = applyMetadataTransforms(all, k);
    for (const patch of k.patchesJson6902 ?? []) all = this.afterPatch(all, folder, patch);
    return applyWorkloadTransforms(all, k);
  }

  private afterPatch(
    all: readonly Resource[],
    folder: string,
    { path, patch, target }: Patch,
  ): readonly Resource[] {
    if ((path === undefined) === (patch === undefined))
      throw new KustomizeError('must specify one of patch and path in a patch');
    return patched(all, patch ?? this.fileIn(folder, path as string), target);
  }
}

/** A generated object: new, or laid over one that is there. */
function absorbed(all: readonly Resource[], made: Resource, behavior = 'create'): readonly Resource[] {
  const old = all.find(
    (one) => kindOfResource(one) === kindOfResource(made) && hasOrHadName(one, nameOf(made)),
  );
  if (behavior === 'create' || behavior === '') {
    if (old !== undefined)
      throw new KustomizeError(`may not add resource with an already registered id: ${idText(made)}`);
    return [...all, made];
  }
  if (behavior !== 'merge' && behavior !== 'replace')
    throw new KustomizeError(`unknown behavior: ${behavior}`);
  if (old === undefined)
    throw new KustomizeError(`id ${idText(made)} does not exist; cannot merge or replace`);
  const data =
    behavior === 'merge'
      ? { ...(old.object['data'] as object), ...(made.object['data'] as object) }
      : made.object['data'];
  const { labels, annotations } = metadataOf(made);
  const before = metadataOf(old);
  const metadata: Record<string, unknown> = { ...before };
  if (labels) metadata['labels'] = { ...(before['labels'] as object), ...(labels as object) };
  if (annotations)
    metadata['annotations'] = { ...(before['annotations'] as object), ...(annotations as object) };
  const object = { ...old.object, ...(data === undefined ? {} : { data }), metadata };
  return all.map((one) => (one === old ? { ...old, object, isHashed: old.isHashed || made.isHashed } : one));
}

/** The objects that a folder among `files` builds, in the order in which kubectl applies them; or what is wrong, in kustomize's words. */
export function buildKustomization(
  files: Readonly<Record<string, string>>,
  folder: string,
  leniency: Leniency = {},
): Built | { readonly error: string } {
  const build = new Build(files, leniency);
  try {
    return { objects: build.run(pathFrom('', folder)), warnings: [...build.warnings] };
  } catch (error) {
    if (error instanceof KustomizeError) return { error: error.message };
    throw error;
  }
}
