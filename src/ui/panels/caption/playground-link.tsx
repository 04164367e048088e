import { ArrowRight } from 'lucide-react';
import { Button } from '../../kit/button.tsx';
import { useSession } from '../../session/hooks.ts';
import { goTo } from '../../session/places/navigator.ts';

/** A quiet way from the story into the Playground. */
export function PlaygroundLink({
  label,
  className,
}: {
  readonly label: string;
  readonly className?: string;
}) {
  const session = useSession();
  return (
    <Button look="quiet" className={className} onClick={() => void goTo(session, { kind: 'playground' })}>
      {label}
      <ArrowRight size={16} strokeWidth={1.75} aria-hidden />
    </Button>
  );
}
