import { Command } from 'cmdk';
import { ChevronDown } from 'lucide-react';
import { Popover } from 'radix-ui';
import { useState } from 'react';
import { qualifiedResource, type Resource } from '../../../kube/kinds/kinds.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useObjects, useSessionState } from '../../session/hooks.ts';
import { KindIcon } from '../../widgets/objects/kind-icon.tsx';
import { searchResources } from '../../widgets/listings/listed-resources.ts';
import css from './tables.module.css';

interface ResourcePickerProps {
  readonly listed: ReadonlyMap<string, Resource>;
  readonly value: Resource;
  readonly onChange: (resource: string) => void;
}

/** A searchable list of all kinds. */
export function ResourcePicker({ listed, value, onChange }: ResourcePickerProps) {
  const t = useText();
  const [isOpen, setOpen] = useState(false);
  const pick = (resource: string) => {
    onChange(resource);
    setOpen(false);
  };
  return (
    <Popover.Root open={isOpen} onOpenChange={setOpen}>
      <Popover.Trigger asChild>
        <Button size="small" aria-label={t('tables.kind', { kind: value.kind })}>
          {value.kind}
          <ChevronDown size={14} strokeWidth={1.75} aria-hidden />
        </Button>
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Content
          className={css.picker}
          align="start"
          sideOffset={6}
          collisionPadding={8}
          aria-label={t('tables.kinds')}
        >
          <KindList listed={listed} onChange={pick} />
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}

function KindList({ listed, onChange }: Omit<ResourcePickerProps, 'value'>) {
  const t = useText();
  const [search, setSearch] = useState('');
  const showSystem = useSessionState((state) => state.showSystem);
  const found = searchResources(listed, useObjects(''), search, showSystem);
  return (
    <Command shouldFilter={false} label={t('tables.kinds.search')}>
      <Command.Input value={search} onValueChange={setSearch} placeholder={t('tables.kinds.search')} />
      {found.length === 0 && <p className={css.empty}>{t('tables.kinds.none', { search })}</p>}
      <Command.List label={t('tables.kinds')}>
        {found.map(({ resource, count }) => {
          const name = qualifiedResource(resource);
          return (
            <Command.Item key={name} value={name} onSelect={() => onChange(name)}>
              <KindIcon kind={resource.kind} />
              {resource.kind}
              <small>
                {resource.custom === undefined ? resource.shortNames?.join(', ') : resource.group}
              </small>
              {count > 0 && <span className="numbers">{count}</span>}
            </Command.Item>
          );
        })}
      </Command.List>
    </Command>
  );
}
