import { FileButton } from '../../kit/file-button.tsx';
import { useSession } from '../../session/hooks.ts';
import { readUserFile } from '../../session/read-user-file.ts';

/** More than a lesson may have, so that its length can be told. */
const BYTES_MAX = 400_000;

interface Props {
  readonly label: string;
  readonly onFile: (name: string, content: string) => void;
}

/** Lets a person choose a lesson's file. */
export function LessonFileButton({ label, onFile }: Props) {
  const session = useSession();
  const read = async (file: File) => {
    const content = await readUserFile(session, file, BYTES_MAX);
    if (content !== null) onFile(file.name, content);
  };
  return (
    <FileButton label={label} accept=".lesson,.txt,.yaml,text/plain" onFile={(file) => void read(file)} />
  );
}
