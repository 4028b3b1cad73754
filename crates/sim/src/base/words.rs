//! Keyword enums for the file formats. Each is written once, as a table with a variant, its keyword in files and a
//! sentence that describes it. The parser, the reference in `docs`, the JSON schema and the command-line help are all
//! derived from that table.

/// Declares a keyword enum from a table of its variants. A doc comment above a row is added to that variant's rustdoc
/// only. The table becomes the enum's `ALL`, unless `as` gives it another name.
#[doc(hidden)]
#[macro_export]
macro_rules! words {
    (
        @ $table:ident
        $(#[doc = $about:literal])+
        $name:ident { $($(#[doc = $more:literal])* $variant:ident = $word:literal, $meaning:literal;)+ }
    ) => {
        $(#[doc = $about])+
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize, serde::Deserialize)]
        pub enum $name {
            $(#[doc = $meaning] $(#[doc = $more])* #[serde(rename = $word)] $variant,)+
        }

        impl $name {
            /// All variants in order, each with its keyword and its description.
            pub const $table: [(&str, Self, &str); [$($word),+].len()] = [$(($word, Self::$variant, $meaning)),+];

            /// The variant's keyword in files.
            #[must_use]
            pub const fn word(self) -> &'static str {
                match self {
                    $(Self::$variant => $word,)+
                }
            }

            /// A sentence that describes the variant.
            #[must_use]
            pub const fn meaning(self) -> &'static str {
                match self {
                    $(Self::$variant => $meaning,)+
                }
            }
        }
    };
    ($(#[doc = $about:literal])+ $name:ident as $table:ident { $($rows:tt)+ }) => {
        $crate::words! { @ $table $(#[doc = $about])+ $name { $($rows)+ } }
    };
    ($(#[doc = $about:literal])+ $name:ident { $($rows:tt)+ }) => {
        $crate::words! { @ ALL $(#[doc = $about])+ $name { $($rows)+ } }
    };
}
