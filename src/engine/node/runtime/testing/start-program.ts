import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import { type ImageReference, parseImageReference } from '../../../../kube/notation/image-reference.ts';
import { EMPTY_CATALOGUE } from '../../../os/catalogue.ts';
import type { FileTree } from '../../../os/files/tree.ts';
import type { CriContainerSpec } from '../../../wires/cri.ts';
import type { Site } from '../../../wires/program.ts';
import { fixedFilesOf } from '../container-files.ts';
import type { Files } from '../files.ts';
import { catalogued } from '../images.ts';
import { versionOf } from '../known-images/tags.ts';
import type { Program } from '../program.ts';
import { programOf, type StartFailure } from '../programs.ts';
import { firstUnprivilegedPortOf, withImageDefaults } from '../security.ts';

interface Started {
  readonly program: Program | StartFailure;
  readonly files: Files;
  readonly site: Site | undefined;
  /** Its log, then how it ends or what it listens on. */
  readonly outcome: string;
}

/** Starts a container's program without a runtime. */
export function startProgram(
  imageName: string,
  fields: Partial<CriContainerSpec> = {},
  disk: FileTree = SortedMap.empty(),
  catalogue = EMPTY_CATALOGUE,
): Started {
  const reference = parseImageReference(imageName) as ImageReference;
  const image = catalogued(catalogue, reference);
  const spec = withImageDefaults(
    { name: 'main', image: imageName, command: [], args: [], env: [], attempt: 0, ...fields },
    image,
  );
  const files: Files = {
    ...fixedFilesOf(spec, image, undefined, '', 'containerd'),
    layer: SortedMap.empty(),
    disk,
  };
  const program = programOf(catalogue, spec, image, {
    files,
    hostname: 'pod',
    imageName,
    version: versionOf(reference.tag),
    firstUnprivilegedPort: firstUnprivilegedPortOf(spec, false, 'containerd'),
    memoryLimitInBytes: spec.memoryLimitInBytes ?? 0,
    nowEpochSeconds: 0,
  });
  const steps = 'error' in program ? [] : program.steps;
  const lines = steps.flatMap((step) => {
    if (step.do === 'print') return step.text;
    if (step.do === 'listen') return `listens on ${step.on.port} (${step.on.site.kind})`;
    if (step.do === 'exit') return `exits with ${step.code}`;
    return step.do === 'hog' ? 'runs out of memory' : [];
  });
  const site = steps.findLast((step) => step.do === 'listen')?.on.site;
  return { program, files, site, outcome: 'error' in program ? program.error : lines.join('\n') };
}
