/** The fields that the picture draws, who wrote each, and the object's versions. */
import { useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import { observed } from '../../../../protocol/evidence.ts';
import type { ObjectEvent } from '../../../../protocol/trace.ts';
import { heldPictureOf } from '../../../canvas/evidence/panel-link.ts';
import { useText } from '../../../kit/i18n.ts';
import { SegmentedControl } from '../../../kit/tabs.tsx';
import { useSession } from '../../../session/hooks.ts';
import { EvidenceLink } from '../page-parts.tsx';
import { usePanel } from '../panel-context.ts';
import css from '../panel.module.css';
import { useIsTight } from '../use-is-tight.ts';
import { type DrawnFields, drawnFieldsOf } from './drawn-fields.ts';
import { foldedYaml } from './folded-yaml.ts';
import own from './folded.module.css';
import {
  lastWriteOf,
  requestOfWrite,
  type Version,
  verbOfRequest,
  writeOfVersion,
} from '../versions/writes.ts';

const VERSIONS_SHOWN = 3;
const FEWER_LINES_MAX = { tight: 11, live: 10 } as const;

/** Finds the drawn fields, and has the picture mark them. */
function useDrawnFields({ object }: Version): DrawnFields {
  const store = heldPictureOf(useSession());
  const frame = useStore(store, (picture) => picture.frame);
  const drawn = useMemo(() => drawnFieldsOf(frame ?? {}, object), [frame, object]);
  const marked = [...drawn.values()].flat().join('\n');
  useEffect(() => {
    store.setState({ marked: marked.split('\n').filter(Boolean) });
    return () => store.setState({ marked: [] });
  }, [store, marked]);
  return drawn;
}

function Writer({ write, version }: { readonly write: ObjectEvent; readonly version: Version }) {
  const { trace } = useSession();
  const isTight = useIsTight();
  const name = write.manager.replace(
    /^kube-controller-manager$/,
    isTight ? 'controller' : 'controller-manager',
  );
  const isLatest = String(write.resourceVersion) === version.object.metadata.resourceVersion;
  return (
    <span className={own.writer} data-latest={isLatest && write.verb !== 'ADDED'}>
      <EvidenceLink to={observed(requestOfWrite(trace, write) ?? write)}>{name || '?'}</EvidenceLink>
    </span>
  );
}

interface FoldedViewProps {
  /** Up to the one that is shown. */
  readonly versions: readonly Version[];
  readonly version: Version;
}

export function FoldedView({ versions, version }: FoldedViewProps) {
  const t = useText();
  const session = useSession();
  const drawn = useDrawnFields(version);
  const paths = [...drawn.keys()].join('\n');
  const before = versions.at(-2);
  // Outside a step, the object's status takes a line above, and the rows below matter more.
  const isOfStep = usePanel().selection.cited?.isOfStep === true;
  const isTight = useIsTight();
  const stepLinesMax = isTight ? FEWER_LINES_MAX.tight : undefined;
  const linesMax = isOfStep ? stepLinesMax : FEWER_LINES_MAX.live;
  const lines = useMemo(
    () => foldedYaml(version.object, before?.object, paths.split('\n').filter(Boolean), linesMax),
    [version, before, paths, linesMax],
  );
  const writes = lines.map((line) =>
    'value' in line ? lastWriteOf(session.trace, versions, line.path) : undefined,
  );
  return (
    <>
      <div className={own.legend}>
        {drawn.size > 0 && <span data-drawn>{t('evidence.drawn')}</span>}
        {writes.some(Boolean) && <span className={css.end}>{t('evidence.writer')}</span>}
      </div>
      <div className={own.yaml} role="group" aria-label={t('evidence.yaml.folded')}>
        {lines.map((line, i) => {
          const write = writes[i];
          // The same writer on every line would hide where it changes.
          const isRepeated =
            !drawn.has(line.path) &&
            [writes[i - 1], drawn.has(lines[i + 1]?.path ?? '') && writes[i + 1]].includes(write);
          const Line = drawn.has(line.path) ? 'mark' : 'div';
          return (
            <Line key={line.path} className={own.line} data-section={line.isSection}>
              <code>
                <span>{line.lead} </span>
                <bdi>{line.value}</bdi>
                {line.more !== undefined && (
                  <button
                    type="button"
                    className={own.more}
                    onClick={() => session.set({ inspectorTab: 'yaml' })}
                  >
                    … {t('evidence.fields.more', { n: line.more })}
                  </button>
                )}
              </code>
              {write && !isRepeated && <Writer {...{ write, version }} />}
            </Line>
          );
        })}
      </div>
    </>
  );
}

interface VersionChooserProps {
  readonly versions: readonly Version[];
  readonly index: number;
  /** The versions after this one have not been played yet. */
  readonly latest: number;
  readonly onChoose: (index: number) => void;
}

export function VersionChooser({ versions, index, latest, onChoose }: VersionChooserProps) {
  const t = useText();
  const { trace } = useSession();
  const isOfStep = usePanel().selection.cited?.isOfStep === true;
  const last = Math.min(Math.max(latest, index), Math.max(index + 1, VERSIONS_SHOWN - 1));
  const first = Math.max(0, last - VERSIONS_SHOWN + 1);
  const options = versions.slice(first, last + 1).map((version, i) => {
    const write = writeOfVersion(trace, version);
    const request = write && requestOfWrite(trace, write);
    const label = [version.object.metadata.resourceVersion, request && verbOfRequest(request)];
    return { id: String(first + i), label: label.filter(Boolean).join(' ') };
  });
  const later = versions.length - 1 - last;
  return (
    <div className={css.row} data-small>
      <span className={css.label}>{t('evidence.versions')}</span>
      {first > 0 && <span className={css.label}>{t('evidence.versions.earlier', { n: first })}</span>}
      <div className={css.pick}>
        <SegmentedControl
          label={t('evidence.versions')}
          options={options}
          value={String(index)}
          onChange={(id) => onChoose(Number(id))}
        />
      </div>
      {later > 0 && (
        <span className={css.label}>
          {t(isOfStep ? 'evidence.versions.steps' : 'evidence.versions.later', { n: later })}
        </span>
      )}
    </div>
  );
}
