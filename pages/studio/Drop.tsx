// Files that are dropped anywhere on the page: traces, manifests and metrics become a draft of a scenario.
import type { EditorView } from '@codemirror/view';
import { useSignal } from '@preact/signals';
import { useCallback, useEffect, useRef } from 'preact/hooks';
import { list_of } from '../text/names.ts';
import { import_files } from './api.ts';
import { change_once } from './editor/gesture.ts';
import { file_text } from './file_text.ts';
import type { Studio } from './studio.ts';

export interface DropProps {
  studio: Studio;
  view: EditorView;
}

interface Replacement {
  /** The names of the dropped files. */
  files: string;
  before: string;
  after: string;
}

/** A new file has only its name. */
const has_design = (text: string) => text.replace(/^scenario:.*$/m, '').trim() !== '';

function Question({ files, answer }: { files: string; answer: (replaces: boolean) => void }) {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current!.showModal(), []);
  return (
    <dialog ref={dialog} class="notice question" aria-labelledby="question" onClose={() => answer(dialog.current!.returnValue === 'replace')}>
      <p id="question">
        <b>Replace this design with a draft from {files}?</b>
      </p>
      <p>Ctrl-Z brings it back, and the file changes only when you save.</p>
      <button type="button" autofocus onClick={() => dialog.current!.close()}>
        Keep my design
      </button>
      <button type="button" onClick={() => dialog.current!.close('replace')}>
        Replace
      </button>
    </dialog>
  );
}

export function Drop({ studio, view }: DropProps) {
  const message = useSignal('');
  const asked = useSignal<Replacement | undefined>(undefined);
  const replace = useCallback(
    ({ before, after }: Replacement) => {
      if (view.state.doc.toString() === before) change_once(view, [{ from: 0, to: before.length, insert: after }]);
      else studio.trouble.value = 'The text changed during the import. Drop the files again.';
    },
    [studio, view],
  );
  useEffect(() => {
    const read = async (dropped: File[]) => {
      const names = list_of(dropped.map((file) => file.name));
      asked.value = undefined;
      message.value = `Reading ${names}…`;
      try {
        const files = await Promise.all(dropped.map(async (file) => ({ name: file.name, text: await file_text(file) })));
        const now = view.state.doc.toString();
        const { text } = await import_files(now, files);
        const replacement = { files: names, before: now, after: text };
        if (has_design(now) && text !== now) asked.value = replacement;
        else replace(replacement);
      } catch (error) {
        studio.trouble.value = (error as Error).message;
      }
      message.value = '';
    };
    const has_files = (event: DragEvent) => event.dataTransfer?.types.includes('Files') ?? false;
    const over = (event: DragEvent) => {
      if (!has_files(event)) return;
      event.preventDefault();
      message.value = 'Drop traces, Kubernetes objects or a Compose file to draft a scenario.';
    };
    const leave = (event: DragEvent) => {
      if (!event.relatedTarget) message.value = '';
    };
    const drop = (event: DragEvent) => {
      if (!has_files(event)) return;
      event.preventDefault();
      event.stopPropagation(); // the editor would insert the whole file
      void read([...event.dataTransfer!.files]);
    };
    window.addEventListener('dragover', over, true);
    window.addEventListener('dragleave', leave, true);
    window.addEventListener('drop', drop, true);
    return () => {
      window.removeEventListener('dragover', over, true);
      window.removeEventListener('dragleave', leave, true);
      window.removeEventListener('drop', drop, true);
    };
  }, [studio, view, replace]);
  const replacement = asked.value;
  if (replacement) {
    const answer = (replaces: boolean) => {
      asked.value = undefined;
      if (replaces) replace(replacement);
    };
    return <Question files={replacement.files} answer={answer} />;
  }
  return message.value ? (
    <p class="drop" role="status">
      {message.value}
    </p>
  ) : null;
}
