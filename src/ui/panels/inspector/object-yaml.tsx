import { ChevronLeft, ChevronRight } from 'lucide-react';
import { useMemo, useState } from 'react';
import { isObject } from '../../../kube/json/value.ts';
import { outputObject, printYaml } from '../../../kube/printers/yaml-json.ts';
import type { ObjectAt } from '../../../protocol/update.ts';
import { IconButton } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { SegmentedControl } from '../../kit/tabs.tsx';
import { formatClock } from '../../kit/template.ts';
import { useSession } from '../../session/hooks.ts';
import { diffLines } from '../../widgets/diff/diff-lines.ts';
import { DiffBody, PlainBody } from './body-view.tsx';
import type { TraceWindow } from '../../trace/trace-window.ts';
import css from './inspector.module.css';
import type { ObjectVersions } from './object-history.ts';
import { Section } from './section.tsx';

type BodyKind = 'yaml' | 'diff';

/** An object's YAML or its latest change, with buttons for the previous and the next version. */
export function ObjectYaml({ versions }: { readonly versions: ObjectVersions }) {
  const t = useText();
  const [view, setView] = useState<BodyKind>('yaml');
  const { trace } = useSession();
  const { shown, before } = versions;
  const hasAllVersions = (trace.objectHistory(shown?.key ?? '')[1]?.atUs ?? Infinity) >= trace.startUs;
  const shownView = before === null ? 'yaml' : view;
  const text = useMemo(() => yamlOf(shown), [shown]);
  const diff = useMemo(() => (before === null ? [] : diffLines(yamlOf(before), text)), [before, text]);
  const changed = diff.filter((line) => line.sign !== ' ').length;
  const options = [
    { id: 'yaml' as const, label: t('inspector.object.yaml') },
    ...(before === null ? [] : [{ id: 'diff' as const, label: t('inspector.body.diff', { n: changed }) }]),
  ];
  return (
    <Section
      title={t(hasAllVersions ? 'inspector.object.version' : 'inspector.object.stored', {
        at: versions.at,
        of: versions.of,
      })}
      end={
        <SegmentedControl
          small
          label={t('inspector.body')}
          options={options}
          value={shownView}
          onChange={setView}
        />
      }
    >
      <VersionSteps versions={versions} />
      {shownView !== 'yaml' && hasGap(trace, versions) && (
        <p className={css.aside}>{t('inspector.object.gap')}</p>
      )}
      {shownView === 'yaml' ? <PlainBody text={text} /> : <DiffBody lines={diff} />}
    </Section>
  );
}

/** As `kubectl get -o yaml` prints it. */
function yamlOf(version: ObjectAt | null): string {
  return version !== null && isObject(version.object) ? printYaml(outputObject([version.object], false)) : '';
}

/** Before its start, the trace has only the first and the latest version of each object. */
const hasGap = ({ startUs }: TraceWindow, { shown, before }: ObjectVersions): boolean =>
  before !== null && shown !== null && shown.atUs < startUs;

function VersionSteps({ versions }: { readonly versions: ObjectVersions }) {
  const t = useText();
  const session = useSession();
  const { shown, before } = versions;
  if (shown === null) return null;
  const to = (us: number) => {
    session.playhead.pause();
    session.playhead.seek(us);
  };
  return (
    <div className={css.line}>
      <IconButton
        size="small"
        icon={ChevronLeft}
        label={t('inspector.object.older')}
        disabled={before === null}
        onClick={() => before !== null && to(hasGap(session.trace, versions) ? shown.atUs - 1 : before.atUs)}
      />
      <span className={css.aside}>{t('inspector.object.since', { clock: formatClock(shown.atUs) })}</span>
      <NextVersion versions={versions} to={to} />
    </div>
  );
}

function NextVersion({
  versions,
  to,
}: {
  readonly versions: ObjectVersions;
  readonly to: (us: number) => void;
}) {
  const t = useText();
  const session = useSession();
  const key = versions.shown?.key ?? '';
  const next = session.trace.objectHistory(key).find((entry) => entry.atUs > (versions.shown?.atUs ?? 0));
  return (
    <IconButton
      size="small"
      icon={ChevronRight}
      label={t('inspector.object.newer')}
      disabled={next === undefined}
      onClick={() => next !== undefined && to(next.atUs)}
    />
  );
}
