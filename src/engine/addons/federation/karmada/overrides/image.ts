/** One part of an image's name replaced, lengthened or taken away. Models pkg/util/overridemanager/imageoverride.go and pkg/util/imageparser. */
import type { ImageOverrider } from '../types.ts';

interface Parts {
  readonly registry: string;
  readonly repository: string;
  /** With its sign in front: `:1.27`, `@sha256:…`. */
  readonly tag: string;
}

function partsOf(image: string): Parts {
  const slash = image.indexOf('/');
  const host = slash < 0 ? '' : image.slice(0, slash);
  const registry = /[.:]/.test(host) || host === 'localhost' ? host : '';
  const rest = registry === '' ? image : image.slice(slash + 1);
  const end = rest.search(/[:@]/);
  return {
    registry,
    repository: end < 0 ? rest : rest.slice(0, end),
    tag: end < 0 ? '' : rest.slice(end),
  };
}

/** The new value of a part; a tag has its sign in front. */
function changed(old: string, { operator, value = '' }: ImageOverrider): string {
  if (operator === 'remove') return '';
  return operator === 'add' ? old + value : value;
}

export function withImagePart(image: string, overrider: ImageOverrider): string {
  const parts = partsOf(image);
  let { registry, repository, tag } = parts;
  if (overrider.component === 'Registry') registry = changed(registry, overrider);
  else if (overrider.component === 'Repository') repository = changed(repository, overrider);
  else {
    const next = changed(tag.slice(1), overrider);
    tag = next === '' ? '' : `${/^\w+:[0-9a-f]{32,}$/.test(next) ? '@' : ':'}${next}`;
  }
  return `${registry === '' ? '' : `${registry}/`}${repository}${tag}`;
}
