/** The image of a new version, and one that cannot be pulled. */
import { IMAGES } from './draft.ts';

const [BROKEN_TAG, BROKEN_REGISTRY] = ['-broken', 'registry.invalid/'];

function partsOf(image: string): readonly [repository: string, tag: string] {
  const repaired = image.replace(BROKEN_REGISTRY, '').replace(/@.*|-broken$/, '');
  const [, repository = repaired, tag = 'latest'] = /^(.+):([^:/]+)$/.exec(repaired) ?? [];
  return [repository, tag];
}

const knownImage = (repository: string): string | undefined =>
  IMAGES.find((one) => one.startsWith(`${repository}:`));

/** Undefined if the tag has no version to count up. */
export function nextImage(image: string): string | undefined {
  const [repository, tag] = partsOf(image);
  const next = tag.replace(
    /^(v?(?:\d+\.)*)(\d+)/,
    (_, start: string, last: string) => `${start}${Number(last) + 1}`,
  );
  return next === tag ? knownImage(repository) : `${repository}:${next}`;
}

/** Any tag of an unknown repository can be pulled, so that one gets a wrong registry instead. */
export function brokenImage(image: string): string {
  const [repository, tag] = partsOf(image);
  return knownImage(repository)
    ? `${repository}:${tag}${BROKEN_TAG}`
    : `${BROKEN_REGISTRY}${repository}:${tag}`;
}
