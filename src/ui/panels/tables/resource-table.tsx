import { type ReactNode, useMemo, useState } from 'react';
import type { KubeObject } from '../../../kube/json/value.ts';
import { findResource, qualifiedResource, type Resource } from '../../../kube/kinds/kinds.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useObjects, useSession, useSessionState } from '../../session/hooks.ts';
import { objectStatus } from '../../widgets/objects/object-status.ts';
import { SendRequests } from '../inspector/send-requests.tsx';
import { inPrintedOrder, listingOf } from '../../widgets/listings/kube-rows.ts';
import { FlagToggle, KubeTable } from './kube-table.tsx';
import {
  ALL_NAMESPACES,
  eventSubject,
  printerFor,
  tableScope,
} from '../../widgets/listings/listed-resources.ts';
import css from './tables.module.css';
import './texts.ts';
import { useRowLimit } from './use-row-limit.ts';

const US_PER_SECOND = 1_000_000;

interface ResourceTableProps {
  readonly resource: Resource;
  readonly listed: ReadonlyMap<string, Resource>;
  readonly label: string;
  readonly picker?: ReactNode;
  /** Replaces the default text for a table without rows. */
  readonly empty?: ReactNode;
}

/** `kubectl get` for any resource at the playhead. */
export function ResourceTable({ resource, listed, label, picker, empty }: ResourceTableProps) {
  const t = useText();
  const [picked, setPicked] = useState<string | null>(null);
  const [wide, setWide] = useState(false);
  const showSystem = useSessionState((state) => state.showSystem);
  const name = qualifiedResource(resource);
  const objects = useObjects(name);
  const { namespace, shown, systemCount } = useMemo(
    () => tableScope(name, objects, picked, showSystem),
    [name, objects, picked, showSystem],
  );
  // Ages change once a second.
  const second = useSessionState(
    (state) => state.epochSeconds + Math.floor(state.playheadUs / US_PER_SECOND),
  );
  const withNamespace = resource.namespaced && namespace === ALL_NAMESPACES;
  const printer = printerFor(resource);
  const ordered = useMemo(() => inPrintedOrder(printer, shown), [printer, shown]);
  const selected = useSessionState((state) => state.selection?.id);
  const { limit, endRef } = useRowLimit(ordered.findIndex(({ key }) => key === selected));
  const rendered = useMemo(() => ordered.slice(0, limit), [ordered, limit]);
  const listing = useMemo(
    () => listingOf(printer, rendered, second * US_PER_SECOND, { wide, withNamespace }),
    [printer, rendered, second, wide, withNamespace],
  );
  const rowProps = useMemo(() => {
    const byKey = new Map(rendered.map(({ key, object }) => [key, object as KubeObject]));
    const statusHeader = printer.columns.some((column) => column.name === 'Status') ? 'STATUS' : 'READY';
    return {
      shapeOf: (key: string, header: string, cell: string) => {
        if (name === 'events') return header === 'TYPE' && cell === 'Warning' ? 'warning' : null;
        const object = header === statusHeader ? byKey.get(key) : undefined;
        return (object && objectStatus(object)?.glyph) ?? null;
      },
      subjectOf: (key: string) => {
        const event = name === 'events' ? byKey.get(key) : undefined;
        return (event && eventSubject(event, listed)) ?? key;
      },
    };
  }, [rendered, printer, name, listed]);
  const isDefault = !resource.namespaced || namespace === 'default';
  const scope = isDefault ? '' : withNamespace ? ' -A' : ` -n ${namespace}`;
  const word = findResource(resource.plural)?.group === resource.group ? resource.plural : name;
  const none = resource.namespaced && !withNamespace ? 'tables.none.namespace' : 'tables.none';
  return (
    <KubeTable
      label={label}
      line={`kubectl get ${word}${scope}${wide ? ' -o wide' : ''}`}
      listing={listing}
      rowCount={shown.length}
      endRef={endRef}
      {...rowProps}
      picker={picker}
      toggles={
        <>
          {name === 'services' && <SendRequests />}
          {resource.namespaced && <NamespaceSelect value={namespace} onChange={setPicked} />}
          <FlagToggle flag="-o wide" label={t('panels.wide')} on={wide} onChange={setWide} />
        </>
      }
      empty={
        systemCount === 0 &&
        ((isDefault ? empty : undefined) ?? <p>{t(none, { kind: resource.kind, namespace })}</p>)
      }
      footer={systemCount > 0 && <SystemToggle count={systemCount} isShown={showSystem} />}
    />
  );
}

interface NamespaceSelectProps {
  readonly value: string;
  readonly onChange: (namespace: string) => void;
}

function NamespaceSelect({ value, onChange }: NamespaceSelectProps) {
  const t = useText();
  const names = useObjects('namespaces/').map(({ key }) => key.slice('namespaces/'.length));
  // The picked namespace may not exist at the playhead.
  const options = value === ALL_NAMESPACES || names.includes(value) ? names : [...names, value];
  return (
    <select
      className={`${css.toggle} ${css.namespace}`}
      aria-label={t('tables.namespace')}
      title={t('tables.namespace')}
      value={value}
      onChange={(event) => onChange(event.target.value)}
    >
      <option value={ALL_NAMESPACES}>{t('tables.namespace.all')}</option>
      {options.map((name) => (
        <option key={name}>{name}</option>
      ))}
    </select>
  );
}

function SystemToggle({ count, isShown }: { readonly count: number; readonly isShown: boolean }) {
  const t = useText();
  const session = useSession();
  return (
    <p className={css.folded}>
      <Button size="small" look="fill" onClick={() => session.set({ showSystem: !isShown })}>
        {t(isShown ? 'tables.system.hide' : 'tables.system.show', { n: count })}
      </Button>
    </p>
  );
}
