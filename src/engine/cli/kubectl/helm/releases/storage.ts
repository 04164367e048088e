/** Keeps each revision of a release in a Secret, as the real Helm does. Models pkg/storage. */
import { encodeBase64, textOfBase64 } from '../../../../../base/encoding/base64.ts';
import type { KubeList } from '../../../../../kube/json/value.ts';
import { raise } from '../../results.ts';
import type { Step } from '../../types.ts';
import { record, text } from '../charts/metadata.ts';
import { HelmError } from '../errors.ts';
import { epochUsOf, prefixed, type Run } from '../run.ts';
import { coreResource, type Place, requestTo, send, unless } from './client.ts';
import { decodeRelease, encodeRelease, type Release } from './release.ts';

export const SYSTEM_LABELS = ['name', 'owner', 'status', 'version', 'createdAt', 'modifiedAt'];
export const notFound = (): string => raise({ kind: 'missing-release' }, 'release: not found');

const NAME = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;
export const INVALID_NAME = `invalid release name, must match regex ${NAME.source} and the length must not be longer than 53`;
export const isValidName = (name: string): boolean => name.length <= 53 && NAME.test(name);

const placeOf = ({ name, namespace, version }: Release): Place => ({
  resource: coreResource('Secret'),
  namespace,
  name: `sh.helm.release.v1.${name}.v${version}`,
});

/** Oldest first. An empty namespace means all. */
export function* listReleases(namespace: string, selector = 'owner=helm'): Step<readonly Release[]> {
  const request = requestTo({ resource: coreResource('Secret'), namespace, name: '' }, 'GET');
  const { items } = yield* send<KubeList>({ ...request, query: [['labelSelector', selector]] });
  return items
    .flatMap(
      ({ data, metadata }) =>
        decodeRelease(textOfBase64(text(record(data)['release'])), metadata.labels ?? {}) ?? [],
    )
    .sort((a, b) => a.version - b.version);
}

export const historyOf = ({ namespace }: Run, name: string): Step<readonly Release[]> =>
  prefixed('query: failed to query with labels', listReleases(namespace, `name=${name},owner=helm`));

/** The revision of `--revision`, or the last. */
export function* releaseNamed(run: Run, name: string): Step<Release> {
  if (!isValidName(name))
    throw new HelmError(raise({ kind: 'invalid-name' }, `releaseContent: Release name is invalid: ${name}`));
  const revision = run.line.integer('revision');
  const found = (yield* historyOf(run, name)).findLast(
    ({ version }) => revision <= 0 || version === revision,
  );
  if (found === undefined) throw new HelmError(notFound());
  return found;
}

export const customLabels = (labels: Release['labels']): Release['labels'] =>
  Object.fromEntries(Object.entries(labels).filter(([key]) => !SYSTEM_LABELS.includes(key)));

function write(run: Run, release: Release, method: 'POST' | 'PUT'): Step<unknown> {
  const place = placeOf(release);
  const labels = {
    ...customLabels(release.labels),
    [method === 'POST' ? 'createdAt' : 'modifiedAt']: String(Math.floor(epochUsOf(run) / 1_000_000)),
    name: release.name,
    owner: 'helm',
    status: release.info.status,
    version: String(release.version),
  };
  const data = { release: encodeBase64(encodeRelease(release)) };
  const body = {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: place.name, labels },
    type: 'helm.sh/release.v1',
    data,
  };
  return send({ ...requestTo(place, method), body });
}

export const updateRelease = (run: Run, release: Release): Step<unknown> =>
  prefixed('update: failed to update', write(run, release, 'PUT'));

export const deleteRelease = (release: Release): Step<unknown> => send(requestTo(placeOf(release), 'DELETE'));

/** First removes the oldest revisions of `history` beyond `--history-max`, but never the deployed one. */
export function* createRelease(run: Run, release: Release, history: readonly Release[] = []): Step<void> {
  const limit = run.line.integer('history-max', 10);
  const deployed = history.findLast(({ info }) => info.status === 'deployed');
  const excess = limit > 0 ? Math.max(0, history.length + 1 - limit) : 0;
  for (const old of history.filter((one) => one !== deployed).slice(0, excess)) yield* deleteRelease(old);
  if ((yield* prefixed('create: failed to create', unless(409, write(run, release, 'POST')))) === undefined)
    throw new HelmError('release: already exists');
}
