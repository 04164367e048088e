import type { ReactNode } from 'react';
import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { subjectAttribute } from '../../kit/subject.ts';
import { useSessionState, useThrottledAtPlayhead } from '../../session/hooks.ts';
import { shortName } from '../../widgets/objects/short-name.ts';
import { useSubjects } from '../../widgets/subjects/use-subjects.ts';
import { XrayControls } from '../frame/view-switch.tsx';
import { parseAbout } from '../../trace/api-requests/about.ts';
import { clientName } from '../../narration/client-name.ts';
import { clientKind, firstOfList, nameOfKey } from '../stages/names.ts';
import { Picker, useChoice } from '../stages/picker.tsx';
import css from './watches.module.css';
import { pluralOf, type Watcher, type WatchesModel, watchesModelOf } from './watches-model.ts';

const LANES_MAX = 7;
const NAME_LETTERS_MAX = 11;

/** One lane for each watcher of a resource, along an axis of resourceVersions. */
export function WatchesView({ part }: { readonly part: string }): ReactNode {
  const t = useText();
  const about = useSessionState((state) => state.xrayAbout);
  const [picked, pick] = useChoice(about);
  const resource = picked || pluralOf(parseAbout(about).key) || 'pods';
  const model = useThrottledAtPlayhead((trace, us) => watchesModelOf(trace, part, resource, us));
  const subjects = useSubjects();
  const rank = ({ client, received }: Watcher) =>
    subjects.includes(client) ? 2 : Number(received.some((type) => type !== ''));
  const kept = new Set(model.watchers.toSorted((a, b) => rank(b) - rank(a)).slice(0, LANES_MAX));
  const rest = model.watchers.filter((watcher) => !kept.has(watcher));
  const hasReplicas = new Set(model.watchers.map(({ server }) => server)).size > 1;
  const counts = new Map([
    [resource, 0],
    ...model.resources.map(({ name, watches }) => [name, watches] as const),
  ]);
  return (
    <>
      <XrayControls>
        <Picker
          label={t('xray.api.resource')}
          value={resource}
          options={[...counts].map(([name, count]) => ({ value: name, label: `${name} (${count})` }))}
          onChange={pick}
        />
      </XrayControls>
      <table className={css.lanes} aria-label={t('xray.api.watchersOf', { resource })}>
        <Axis model={model} />
        <tbody data-subject="watchers">
          {model.watchers
            .filter((watcher) => kept.has(watcher))
            .map((watcher) => (
              <Lane key={watcher.id} watcher={watcher} model={model} showsServer={hasReplicas} />
            ))}
        </tbody>
      </table>
      <p className={css.foot}>
        {model.watchers.length === 0 ? t('xray.api.noWatchers') : t('xray.api.watches.about')}{' '}
        {rest.length > 0 && (
          <b title={rest.map(({ client }) => clientName(client)).join(', ')}>
            {t('xray.api.moreWatchers', { count: rest.length })}
          </b>
        )}
      </p>
    </>
  );
}

const latestName = (changes: WatchesModel['changes']): string =>
  shortName(nameOfKey(changes.at(-1)?.key ?? ''), NAME_LETTERS_MAX);

function Axis({ model: { resource, cache, changes } }: { readonly model: WatchesModel }): ReactNode {
  const t = useText();
  return (
    <thead>
      <tr>
        <th scope="col" className={css.start}>
          <div className={css.cache} data-subject="watch-cache">
            <b>{t('xray.api.cache', { resource })}</b>
            {cache === null ? t('xray.api.noCache') : t('xray.api.cached', cache)}
          </div>
        </th>
        {changes.map(({ id, key, verb, resourceVersion }) => (
          <th key={id} scope="col">
            <div
              className={css.change}
              data-subject={subjectAttribute('resource-version', key)}
              title={`${verb} ${key}`}
            >
              <b>{resourceVersion}</b>
              {shortName(nameOfKey(key), NAME_LETTERS_MAX)}
            </div>
          </th>
        ))}
        {changes.length === 0 && <th scope="col">{t('xray.api.noChanges')}</th>}
        <th scope="col" className={css.end}>
          {t('xray.api.watchersOf', { resource })}
        </th>
        <th scope="col" className={css.informer}>
          {t('xray.api.informerCache')}
          {changes.length > 0 && <small>{t('xray.api.copyOf', { name: latestName(changes) })}</small>}
        </th>
      </tr>
    </thead>
  );
}

interface LaneProps {
  readonly watcher: Watcher;
  readonly model: WatchesModel;
  readonly showsServer: boolean;
}

function Lane({ watcher, model, showsServer }: LaneProps): ReactNode {
  const t = useText();
  const { client, server, selector, state, since, received, copy } = watcher;
  return (
    <tr data-state={state}>
      <td>
        <span className={css.origin} data-subject={state}>
          {t(`xray.api.watcher.${state}`, { since })}
          {showsServer && ` · ${nameOfKey(server)}`}
        </span>
      </td>
      {model.changes.map(({ id }, i) => (
        <td key={id}>{received[i] !== '' && <code className={css.event}>{received[i]}</code>}</td>
      ))}
      {model.changes.length === 0 && (
        <td>
          <span className="unseen">{t('xray.api.noChanges')}</span>
        </td>
      )}
      <th scope="row">
        <div className={css.watcher} data-subject={subjectAttribute(client)}>
          <PartIcon kind={clientKind(client)} size={16} />
          <b>{clientName(client)}</b>
          <code title={selector}>{firstOfList(selector) || t('xray.api.noSelector')}</code>
        </div>
      </th>
      <td className={css.informer}>
        {copy !== 'unknown' && (
          <div
            className={css.copy}
            data-empty={copy === 'none'}
            data-subject={copy === 'none' ? undefined : 'informer-cache'}
          >
            {copy === 'none' ? (
              t('xray.api.notCached')
            ) : (
              <>
                {latestName(model.changes)} <b>{copy}</b>
              </>
            )}
          </div>
        )}
      </td>
    </tr>
  );
}
