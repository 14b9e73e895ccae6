// A page has one main heading: the user's title, or else the headline of its first result.
import { createContext, type JSX } from 'preact';
import { useContext } from 'preact/hooks';

/** Something above has the main heading. */
export const IsTitled = createContext(false);

/** The tag for the headline of a result that `leads` its part of the page. */
export function useHeadline(leads: boolean): 'h1' | 'h2' {
  return useContext(IsTitled) || !leads ? 'h2' : 'h1';
}

/** The lines after the first are an introduction. */
export function Title({ text }: { text: string }): JSX.Element {
  const [title, ...paragraphs] = text.split('\n').filter((line) => line.trim());
  return <header class="page-title"><h1 class="title">{title}</h1>{paragraphs.map((one, i) => <p key={i}>{one}</p>)}</header>;
}
